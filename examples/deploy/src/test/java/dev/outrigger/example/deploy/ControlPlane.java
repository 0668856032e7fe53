package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

/** A real etcd, API server and controller manager on loopback. There is no scheduler and no kubelet, so each pod stays pending until a test sets its status. */
final class ControlPlane implements AutoCloseable {

    private final Path directory;
    private final Deque<Running> servers = new ArrayDeque<>();

    ControlPlane(Path directory) {
        this.directory = directory;
    }

    /** Starts the servers, and waits until the API server is ready. */
    void start() throws IOException {
        int port = FreePorts.next();
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens.csv"), token + ",test,test,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
                users: [{name: test, user: {token: %s}}]
                """.formatted(port, token));
        assertThat(Running.toEnd(command("openssl genrsa -out accounts.key 2048"), "")
                        .code())
                .isZero();

        String clients = "http://127.0.0.1:" + FreePorts.next();
        String peers = "http://127.0.0.1:" + FreePorts.next();
        serve("etcd --listen-client-urls=%1$s --advertise-client-urls=%1$s --listen-peer-urls=%2$s"
                        .formatted(clients, peers)
                + " --initial-advertise-peer-urls=%1$s --initial-cluster=default=%1$s".formatted(peers));
        // The reconciler of endpoints refuses to advertise loopback.
        Running api = serve(
                "kube-apiserver --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none"
                        + " --secure-port=" + port + " --etcd-servers=" + clients
                        + " --cert-dir=. --token-auth-file=tokens.csv --authorization-mode=RBAC --service-cluster-ip-range=10.0.0.0/24"
                        + " --service-account-issuer=https://127.0.0.1 --service-account-key-file=accounts.key"
                        + " --service-account-signing-key-file=accounts.key");
        await().untilAsserted(
                        () -> assertThat(tryKubectl("get --raw /readyz", "").output())
                                .as(api::output)
                                .isEqualTo("ok"));
        serve("kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false"
                + " --controllers=statefulset,disruption,serviceaccount,pvc-protection");
    }

    /** Runs kubectl, which must succeed, and returns its output. */
    String kubectl(String arguments) {
        return kubectl(arguments, "");
    }

    String kubectl(String arguments, String input) {
        Running.Outcome outcome = tryKubectl(arguments, input);
        assertThat(outcome.code())
                .as("kubectl %s%n%s", arguments, outcome.output())
                .isZero();
        return outcome.output();
    }

    Running.Outcome tryKubectl(String arguments, String input) {
        return Running.toEnd(command("kubectl --kubeconfig=kubeconfig " + arguments), input);
    }

    private Running serve(String line) {
        Running server = Running.start(directory, line.split(" ", 2)[0], command(line));
        servers.push(server);
        return server;
    }

    /** The empty environment keeps the programs from the user's own cluster and proxies. */
    private List<String> command(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.set(0, Programs.path(words.get(0)));
        words.addAll(0, List.of("env", "--ignore-environment", "--chdir=" + directory, "HOME=" + directory));
        return words;
    }

    @Override
    public void close() {
        servers.forEach(Running::close);
    }
}
