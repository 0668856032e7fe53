package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Running;

/** The pods of one namespace. Reports their status as a kubelet would, and evicts them as the drain of a machine does. */
record Pods(ControlPlane cluster, String namespace) {

    /** Waits until the pods exist, and reports them as running. A budget never protects a pod that is still pending. */
    void setReady(boolean ready, String... pods) {
        String status = "{\"status\":{\"phase\":\"Running\",\"conditions\":[{\"type\":\"Ready\",\"status\":\"%s\"}]}}"
                .formatted(ready ? "True" : "False");
        for (String pod : pods) {
            await().untilAsserted(() -> kubectl("patch pod " + pod + " --subresource=status --patch=" + status));
        }
    }

    /** Waits until the controller has counted the pods of the namespace's only budget. */
    void awaitBudget(int healthy, int disruptionsAllowed) {
        await().untilAsserted(() -> assertThat(kubectl(
                        "get pdb -o jsonpath={.items[*].status.currentHealthy},{.items[*].status.disruptionsAllowed}"))
                .isEqualTo(healthy + "," + disruptionsAllowed));
    }

    /** Evicts a pod, and waits until its StatefulSet has replaced it. */
    void assertEvicted(String pod) {
        String uid = "get pod " + pod + " -o jsonpath={.metadata.uid}";
        String before = kubectl(uid);

        Running.Outcome eviction = evict(pod);

        assertThat(eviction.code()).as(eviction.output()).isZero();
        await().untilAsserted(() -> assertThat(kubectl(uid)).isNotEqualTo(before));
    }

    void assertProtected(String... pods) {
        for (String pod : pods) {
            assertThat(evict(pod).output()).as(pod).contains("would violate the pod's disruption budget");
        }
    }

    private Running.Outcome evict(String pod) {
        return cluster.tryKubectl(
                "create --raw /api/v1/namespaces/%s/pods/%s/eviction -f -".formatted(namespace, pod),
                "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"%s\"}}".formatted(pod));
    }

    private String kubectl(String arguments) {
        return cluster.kubectl("--namespace=" + namespace + " " + arguments);
    }
}
