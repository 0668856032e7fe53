package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.agent.AgentNode;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.Product;
import dev.outrigger.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Brokers and controllers in processes of their own. */
@Tag("slow")
final class KafkaClusterTest {

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    @Test
    void aKilledBrokerDegradesOnlyTheBrokersThatLeadItsPartitions() throws Exception {
        KafkaSetup setup = new KafkaSetup(directory, 1);
        AgentNode controller = processes.start("kafka-controller", setup.format(0, "controller"));
        AgentNode leader = processes.start("kafka", setup.format(1, "broker"));
        AgentNode follower = processes.start("kafka", setup.format(2, "broker"));
        Product third = setup.format(3, "broker");
        AgentNode killed = processes.start("kafka", third);
        List.of(controller, leader, follower, killed).forEach(AgentNode::awaitHealthy);
        setup.createTopic(1, KafkaSetup.TOPIC, Map.of(0, List.of(1, 2, 3)));
        setup.createTopic(1, "not-on-the-third", Map.of(0, List.of(2, 1)));
        setup.createTopic(1, "only-on-the-third", Map.of(0, List.of(3)));
        setup.write(1);

        killed.process().kill();
        leader.staysReadyUntilDegradedBy("replicas");
        controller.staysReadyUntilDegradedBy("partitions");
        setup.write(1);
        follower.awaitHealthy();
        List.of(controller, leader, follower).forEach(AgentNode::scrape);

        List.of(processes.start("kafka", third), leader, controller).forEach(AgentNode::awaitHealthy);
    }

    @Test
    void aBrokerNeedsAQuorumToStartButNotToStayReady() throws Exception {
        KafkaSetup setup = new KafkaSetup(directory, 1);
        Product quorum = setup.format(0, "controller");
        AgentNode broker = processes.start("kafka", setup.format(1, "broker"));
        broker.awaitMetric("{name=\"BrokerState\",type=\"KafkaServer\"} 1\n");
        broker.awaitUnreadyBy("broker");

        AgentNode controller = processes.start("kafka-controller", quorum);
        broker.awaitHealthy();
        setup.write(1);

        controller.process().kill();
        broker.staysReadyUntilDegradedBy("quorum");
        assertThat(setup.write(1)).isEqualTo(1);

        processes.start("kafka-controller", quorum);
        broker.awaitHealthy();
    }

    @Test
    void aControllerWithoutAVoteIsDegraded() throws Exception {
        KafkaSetup setup = new KafkaSetup(directory, 2);
        AgentNode voter = processes.start("kafka-controller", setup.formatDynamicController(0));
        AgentNode observer = processes.start("kafka-controller", setup.formatDynamicController(1));

        voter.awaitHealthy();
        observer.awaitReady();
        observer.staysReadyUntilDegradedBy("voter");
    }

    @Test
    void aControllerIsReadyWithoutAQuorumAndHealthyWithOne() throws Exception {
        KafkaSetup setup = new KafkaSetup(directory, 3);
        AgentNode first = processes.start("kafka-controller", setup.format(0, "controller"));
        first.awaitUnreadyBy("requests");
        first.awaitReady();
        await("the listener").until(() -> FreePorts.accepts(setup.controllerPort(0)));
        first.staysReadyUntilDegradedBy("quorum");

        AgentNode second = processes.start("kafka-controller", setup.format(1, "controller"));
        first.awaitHealthy();
        second.awaitHealthy();

        // A follower goes on naming its dead leader, so it is the harder case.
        boolean firstLeads = first.scrape().contains("{name=\"ActiveControllerCount\",type=\"KafkaController\"} 1\n");
        (firstLeads ? first : second).process().kill();
        (firstLeads ? second : first).staysReadyUntilDegradedBy("quorum");
    }
}
