package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.security.auth.module.UnixSystem;
import dev.outrigger.testing.Running;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The files of a pod in a directory: the image as its Dockerfile builds it, and the volumes with the owners and modes that the kubelet gives them.
 * Nothing is mounted. The pod still cannot rename a volume, because the image is read-only. Unless the test runs as root, all files are the
 * test user's.
 */
final class PodFiles {

    static final boolean IS_ROOT = new UnixSystem().getUid() == 0;

    private final Path root;
    private final Path project;
    private final PodSpec spec;
    private final Map<String, String> instructions = new HashMap<>();

    private PodFiles(Path root, Path project, PodSpec spec) {
        this.root = root;
        this.project = project;
        this.spec = spec;
    }

    static PodFiles create(Path root, Path project, PodSpec spec) throws IOException {
        PodFiles files = new PodFiles(root, project, spec);
        files.buildImage();
        files.mountKeys();
        files.replaceVolume();
        files.run("chmod a-w %s", files.workingDirectory());
        return files;
    }

    private void buildImage() throws IOException {
        for (String line : Files.readAllLines(project.resolve("Dockerfile"))) {
            String[] words = line.split(" ", 2);
            instructions.put(words[0], words[1]);
            if (words[0].equals("WORKDIR")) {
                run("mkdir -p %s && mkdir -m 1777 %s", workingDirectory(), inside("/tmp"));
            } else if (words[0].equals("COPY")) {
                String[] paths = words[1].split(" ", 2);
                run("cp -R " + paths[0] + " %s", workingDirectory().resolve(paths[1]));
            }
        }
        run("chmod -R a+rX %s", root);
    }

    /** Each file of a Secret is a link through the link {@code ..data}. */
    private void mountKeys() {
        Volume keys = spec.getVolumes().get(0);
        String mode = Integer.toOctalString(keys.getSecret().getDefaultMode());
        run("mkdir -p %1$s/..1 && cp keys/* %1$s/..1 && cd %1$s && ln -s ..1 ..data && ln -s ..data/* .", keys());
        run("chmod 755 %1$s %1$s/..1 && chmod " + mode + " %1$s/..1/*", keys());
        giveToGroup(keys());
    }

    /** Replaces the volume by a new one, as ext4 has formatted it. */
    void replaceVolume() {
        // Only root could create the directory in the read-only image again, so it stays.
        run("mkdir -p %1$s && find %1$s -mindepth 1 -delete && mkdir %1$s/lost+found", volume());
        giveToGroup(volume());
        run("chmod 2775 %1$s && chmod 2770 %1$s/lost+found", volume());
    }

    /** Changes a file of the Secret, and returns its old content. */
    byte[] replaceKey(String name, byte[] content) throws IOException {
        Path file = keys().resolve(name);
        byte[] old = Files.readAllBytes(file);
        run("chmod u+w %s", file);
        Files.write(file, content);
        run("chmod u-w %s", file);
        return old;
    }

    private void giveToGroup(Path directory) {
        if (IS_ROOT) {
            run("chgrp -R " + spec.getSecurityContext().getFsGroup() + " %s", directory);
        }
    }

    /** Returns the argument of the last such instruction in the Dockerfile. */
    String instruction(String name) {
        return instructions.get(name);
    }

    Path inside(String path) {
        return root.resolve(path.substring(1));
    }

    Path workingDirectory() {
        return inside(instruction("WORKDIR"));
    }

    Path keys() {
        return mount("keys");
    }

    Path volume() {
        return mount("disk");
    }

    Path data() {
        return volume().resolve("data");
    }

    private Path mount(String volume) {
        List<VolumeMount> mounts = spec.getContainers().get(0).getVolumeMounts();
        assertThat(spec.getInitContainers().get(0).getVolumeMounts()).isEqualTo(mounts);
        return mounts.stream()
                .filter(mount -> mount.getName().equals(volume))
                .map(mount -> inside(mount.getMountPath()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the checksums of the files below a directory, without those of Outrigger. */
    static Map<String, Long> checksums(Path directory) throws IOException {
        Map<String, Long> checksums = new TreeMap<>();
        if (Files.notExists(directory)) {
            return checksums;
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                CRC32 checksum = new CRC32();
                checksum.update(Files.readAllBytes(file));
                checksums.put(directory.relativize(file).toString(), checksum.getValue());
            }
        }
        checksums.keySet().removeIf(name -> name.contains(".outrigger"));
        return checksums;
    }

    /** Runs a script in the project. Its placeholders stand for the paths. */
    private void run(String script, Path... paths) {
        Object[] quoted = Stream.of(paths).map(path -> "'" + path + "'").toArray();
        Running.Outcome outcome =
                Running.toEnd(List.of("env", "--chdir=" + project, "sh", "-c", script.formatted(quoted)), "");
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }
}
