package dev.outrigger.backup.internal.store.s3;

/** Prints what is wrong with the AWS files of a process, which can have any user. Creates no client. */
public final class AwsFilesOfUser {

    private AwsFilesOfUser() {}

    public static void main(String[] arguments) {
        System.out.println(AwsProfile.load().mistake().orElse("well"));
    }
}
