package dev.outrigger.example.guards;

import static dev.outrigger.testing.Systems.fileUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.testing.Releases;
import dev.outrigger.testing.Systems;
import dev.outrigger.testing.TarArchives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A copy of what a release has stored, as {@code releases/README.md} in the test resources describes it.
 *
 * @param root stands for the root of the file system
 * @param host the name of its directories below {@code var/lib} and {@code var/backups}
 */
record ReleaseSample(Path root, String host) {

    static final Path RELEASES = Releases.DIRECTORY;

    /** Returns the names of all releases. */
    static List<String> releases() throws IOException {
        return files(RELEASES).stream()
                .filter(Files::isDirectory)
                .map(release -> release.getFileName().toString())
                .toList();
    }

    static ReleaseSample unpack(String release, String host, Path root) throws IOException {
        TarArchives.unpack(RELEASES.resolve(release).resolve(host + ".tar.gz"), root);
        ReleaseSample sample = new ReleaseSample(root, host);
        sample.addJobs(sample.state().resolve("tasks"));
        sample.relocateReplacement();
        sample.changePlans(sample::relocate);
        return sample;
    }

    /** Unpacks the encrypted backups of kv-node, and their keys. */
    static ReleaseSample unpackEncrypted(Path root) throws IOException {
        TarArchives.unpack(RELEASES.resolve("encrypted.tar.gz"), root);
        return new ReleaseSample(root, "kv");
    }

    /** Unpacks the incremental backups of the host with plain files, and their keys. */
    static ReleaseSample unpackIncremental(String host, Path root) throws IOException {
        TarArchives.unpack(RELEASES.resolve("incremental.tar.gz"), root);
        return new ReleaseSample(root, host);
    }

    /** Unpacks one of several samples in an archive, the keys, and the other directories that the sample needs. */
    static ReleaseSample unpackOne(Path archive, String name, Path root, String... others) throws IOException {
        String wanted =
                Stream.concat(Stream.of("keys", name), Stream.of(others)).collect(Collectors.joining("|"));
        TarArchives.unpack(archive, root, path -> path.matches("var/\\w+/(" + wanted + ")/.*"));
        ReleaseSample sample = new ReleaseSample(root, name);
        sample.addJobs(sample.state().resolve("tasks"));
        sample.relocateReplacement();
        if (Files.exists(sample.state().resolve("plans"))) { // A member keeps them in the plan store.
            sample.changePlans(sample::relocate);
        }
        return sample;
    }

    /** Copies what today's code has stored to the next release, with the locations that {@link #unpack} expects. */
    void saveAsNext() throws IOException {
        ReleaseSample next = new ReleaseSample(Releases.nextSample(host), host);
        UnaryOperator<String> withoutRoot = document -> document.replace(fileUrl(root) + "/var/", "file:///var/");
        try (Stream<Path> all = Files.walk(root.resolve("var"))) {
            for (Path file : all.toList()) {
                Path copy = Files.copy(file, next.root.resolve(root.relativize(file)));
                if (file.startsWith(state()) && file.toString().endsWith(".json")) {
                    Files.writeString(copy, withoutRoot.apply(Files.readString(copy)));
                }
            }
        }
        next.changePlans(withoutRoot);
    }

    Path data() {
        return root.resolve("var/lib").resolve(host);
    }

    Path state() {
        return data().resolve("ops");
    }

    Path backups() {
        return root.resolve("var/backups").resolve(host);
    }

    String location() {
        return fileUrl(backups());
    }

    /** Copies the records of jobs from a directory to the state directory. */
    void addJobs(Path directory) throws IOException {
        for (Path job : files(directory)) {
            Files.writeString(state().resolve("tasks").resolve(job.getFileName()), relocate(Files.readString(job)));
        }
    }

    private void relocateReplacement() throws IOException {
        for (Path file : replacementFiles()) {
            Files.writeString(file, relocate(Files.readString(file)));
        }
    }

    /** Returns the files in which the node remembers its locations. Releases before 0.3.0 have none. */
    List<Path> replacementFiles() {
        return Stream.of("replacement.json", ".lineage.json")
                .map(state()::resolve)
                .filter(Files::exists)
                .toList();
    }

    String relocate(String document) {
        return document.replace("file:///var/", fileUrl(root) + "/var/");
    }

    List<Path> plans() throws IOException {
        return files(state().resolve("plans")).stream()
                .filter(file -> file.toString().endsWith(".plan"))
                .toList();
    }

    /** Changes the content of all plans, and their checksums with it. */
    void changePlans(UnaryOperator<String> change) throws IOException {
        for (Path plan : plans()) {
            String[] lines = Files.readString(plan).split("\n", 2);
            String content = change.apply(lines[1]);
            Files.writeString(
                    plan, lines[0].replaceFirst("[0-9a-f]{64}", sha256(content.getBytes(UTF_8))) + "\n" + content);
        }
    }

    /** Skips a test that needs the file with a non-ASCII name, if the locale cannot spell it. */
    static void assumeUtf8() {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "a file name needs a locale with UTF-8");
    }

    /** Returns the hash of what {@code sha256sum} prints for the files in a directory, with a prefix before each name. */
    static String digest(Path directory, String prefix) throws IOException {
        StringBuilder lines = new StringBuilder();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                String name = Systems.withSlashes(directory.relativize(file));
                if (!name.contains(".outrigger")) {
                    lines.append(sha256(Files.readAllBytes(file)) + "  " + prefix + name + "\n");
                }
            }
        }
        return sha256(lines.toString().getBytes(UTF_8));
    }

    static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the entries of a directory, sorted by name. */
    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
