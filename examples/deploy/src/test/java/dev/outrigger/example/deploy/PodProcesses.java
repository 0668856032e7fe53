package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Jdk;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the containers of the tutorial's pod as processes, with the commands and variables of the manifest. They run as the user of the image,
 * or as the test's user if that is not root.
 */
final class PodProcesses implements AutoCloseable {

    /** Stands for 0.0.0.0. The program listens here only if the variable of the manifest has an effect. */
    private static final String ADDRESS = "127.0.0.2";

    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    /** Kubernetes adds such variables if the namespace has a Service named {@code outrigger-backup}. */
    private static final Map<String, String> SERVICE_LINKS = Map.of(
            "OUTRIGGER_BACKUP_SERVICE_HOST", "127.0.0.1",
            "OUTRIGGER_BACKUP_SERVICE_PORT", "1",
            "OUTRIGGER_BACKUP_PORT", "tcp://127.0.0.1:1",
            "OUTRIGGER_BACKUP_PORT_1_TCP_ADDR", "127.0.0.1");

    private final String namespace;
    private final String name;
    private PodSpec spec;
    private final PodFiles files;
    private final Map<String, String> credentials;
    private final int port;
    private final List<Running> started = new ArrayList<>();

    PodProcesses(
            String namespace, String name, PodSpec spec, PodFiles files, Map<String, String> credentials, int port) {
        this.namespace = namespace;
        this.name = name;
        this.spec = spec;
        this.files = files;
        this.credentials = credentials;
        this.port = port;
    }

    String location() {
        return variables(node()).get("OUTRIGGER_BACKUP_LOCATION");
    }

    /** Replaces the containers for later starts. The volume stays. */
    void apply(PodSpec newSpec) {
        spec = newSpec;
    }

    /** Changes a variable of both containers for later starts. */
    void set(String variable, String value) {
        unset(variable);
        List.of(initContainer(), node())
                .forEach(container -> container.getEnv().add(new EnvVar(variable, value, null)));
    }

    void unset(String variable) {
        List.of(initContainer(), node())
                .forEach(container ->
                        container.getEnv().removeIf(each -> each.getName().equals(variable)));
    }

    PodFiles files() {
        return files;
    }

    /** Returns the variables of the Secret. A change applies to later starts, as does one of the containers. */
    Map<String, String> credentials() {
        return credentials;
    }

    Container initContainer() {
        return spec.getInitContainers().get(0);
    }

    Container node() {
        return spec.getContainers().get(0);
    }

    /** Starts the pod as the kubelet does, and returns its node when that is ready. */
    Running start() {
        Running.Outcome restore = runInitContainer();
        assertThat(restore.code()).as(restore.output()).isZero();
        Running node = start(node(), "");
        await().failFast(() -> assertThat(node.isAlive()).as(node::output).isTrue())
                .untilAsserted(() -> assertThat(status(node().getReadinessProbe()))
                        .as(node::output)
                        .isEqualTo(200));
        return node;
    }

    Running.Outcome runInitContainer() {
        Running tool = start(initContainer(), "");
        return new Running.Outcome(tool.awaitEnd(), tool.output());
    }

    /** Starts one container, with further options for its JVM. */
    Running start(Container container, String options) {
        Map<String, String> variables = variables(container);
        List<String> command = new ArrayList<>();
        if (PodFiles.IS_ROOT) {
            String[] user = files.instruction("USER").split(":", 2);
            command.addAll(List.of(
                    Programs.path("setpriv"),
                    "--reuid=" + user[0],
                    "--regid=" + user[1],
                    "--no-new-privs",
                    "--groups=" + spec.getSecurityContext().getFsGroup()));
        }
        command.addAll(List.of("env", "--ignore-environment", "--chdir=" + files.workingDirectory()));
        variables.forEach((variable, value) -> command.add(variable + "=" + value));
        command.addAll(List.of(
                "PATH=" + Jdk.BIN,
                "OUTRIGGER_PORT=" + port,
                "AWS_EC2_METADATA_DISABLED=true",
                "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Duser.home=/nonexistent"
                        + " -Djava.io.tmpdir=" + files.inside("/tmp") + " " + options));
        if (container.getCommand().isEmpty()) {
            command.addAll(List.of(Manifests.YAML.readValue(files.instruction("ENTRYPOINT"), String[].class)));
        }
        container.getCommand().forEach(word -> command.add(expand(word, variables)));
        container.getArgs().forEach(word -> command.add(expand(word, variables)));
        Running process = Running.start(files.inside("/"), container.getName(), command);
        started.add(process);
        return process;
    }

    /** As in Kubernetes, a value can refer only to variables before it. */
    private Map<String, String> variables(Container container) {
        Map<String, String> variables = new HashMap<>(SERVICE_LINKS);
        assertThat(container.getEnvFrom())
                .map(source -> source.getSecretRef().getName())
                .containsExactly("my-node-s3");
        variables.putAll(credentials);
        for (EnvVar variable : container.getEnv()) {
            if (variable.getValueFrom() == null) {
                variables.put(
                        variable.getName(),
                        expand(variable.getValue(), variables).replace("0.0.0.0", ADDRESS));
            } else {
                Map<String, String> fields = Map.of("metadata.namespace", namespace, "metadata.name", name);
                String field = variable.getValueFrom().getFieldRef().getFieldPath();
                assertThat(fields).containsKey(field);
                variables.put(variable.getName(), fields.get(field));
            }
        }
        return variables;
    }

    private static String expand(String text, Map<String, String> variables) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(variables.getOrDefault(found.group(1), found.group())));
    }

    String url() {
        return "http://" + ADDRESS + ":" + port;
    }

    int status(Probe probe) {
        return status(probe.getHttpGet().getPath());
    }

    /** Returns the status of the answer to a request without a token, or 0 if there is no answer. */
    int status(String path) {
        return Integer.parseInt(curl(path, "", "--output", "/dev/null", "--write-out", "%{http_code}"));
    }

    /** Sends a GET request with the token in this file of the Secret. */
    String get(String path, String tokenFile) throws IOException {
        return curl(path, "", "--header", authorization(tokenFile));
    }

    String get(String path) throws IOException {
        return get(path, "operator.token");
    }

    String post(String path, String json) throws IOException {
        return curl(
                path,
                json,
                "--header",
                authorization("operator.token"),
                "--header",
                "Content-Type: application/json",
                "--data",
                "@-");
    }

    void add(String note) throws IOException {
        assertThat(post("/notes", "{\"note\":\"" + note + "\"}")).isEmpty();
    }

    String notes() throws IOException {
        return get("/notes").strip();
    }

    void backUp(String id) throws IOException {
        assertThat(post("/api/v1/backup", "{\"backup_id\":\"" + id + "\",\"location\":\"" + location() + "\"}"))
                .endsWith("\"status\":\"completed\"}\n");
    }

    private String authorization(String tokenFile) throws IOException {
        return "Authorization: Bearer " + Files.readString(files.keys().resolve(tokenFile));
    }

    private String curl(String path, String input, String... options) {
        List<String> command = new ArrayList<>(List.of("curl", "--silent", "--noproxy", "*", url() + path));
        command.addAll(List.of(options));
        return Running.toEnd(command, input).output();
    }

    /** Kills the processes, and gives the pod a new volume. */
    void loseVolume() {
        kill();
        files.replaceVolume();
    }

    void kill() {
        started.forEach(Running::kill);
        started.clear();
    }

    @Override
    public void close() {
        kill();
    }
}
