package dev.outrigger.backup.internal.store.s3;

/** The requests that this library sends to a store, and the permission that each needs at Amazon. */
enum S3Operation {
    HEAD_OBJECT("HeadObject", "s3:GetObject, and s3:ListBucket on the bucket"),
    GET_OBJECT("GetObject", "s3:GetObject"),
    LIST_OBJECTS("ListObjectsV2", "s3:ListBucket on the bucket"),
    PUT_OBJECT("PutObject", "s3:PutObject"),
    DELETE_OBJECT("DeleteObject", "s3:DeleteObject"),
    CREATE_UPLOAD("CreateMultipartUpload", "s3:PutObject"),
    UPLOAD_PART("UploadPart", "s3:PutObject"),
    COMPLETE_UPLOAD("CompleteMultipartUpload", "s3:PutObject"),
    ABORT_UPLOAD("AbortMultipartUpload", "s3:AbortMultipartUpload"),
    LIST_PARTS("ListParts", "s3:ListMultipartUploadParts"),
    LIST_UPLOADS("ListMultipartUploads", "s3:ListBucketMultipartUploads on the bucket"),
    ASSUME_ROLE("AssumeRoleWithWebIdentity", "sts:AssumeRoleWithWebIdentity in the trust policy of the role");

    private final String label;
    private final String permission;

    S3Operation(String label, String permission) {
        this.label = label;
        this.permission = permission;
    }

    String permission() {
        return permission;
    }

    /** Tells whether the request has the headers that choose encryption. */
    boolean choosesEncryption() {
        return this == PUT_OBJECT || this == CREATE_UPLOAD;
    }

    /** Returns the name in the documents of S3. */
    @Override
    public String toString() {
        return label;
    }
}
