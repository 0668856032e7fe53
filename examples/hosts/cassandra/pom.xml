<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger.hosts</groupId>
        <artifactId>outrigger-hosts</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>outrigger-host-cassandra</artifactId>

    <name>Outrigger Hosts: Cassandra</name>
    <description>A Cassandra node with the sidecar in its process</description>

    <properties>
        <maven.compiler.release>${cassandra.release}</maven.compiler.release>
        <exec.skip>false</exec.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.apache.cassandra</groupId>
            <artifactId>cassandra-all</artifactId>
            <version>${cassandra.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-netty-http</artifactId>
            <version>${revision}</version>
        </dependency>

        <dependency>
            <groupId>dev.outrigger.hosts</groupId>
            <artifactId>outrigger-host-check</artifactId>
            <version>${revision}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-toolchains-plugin</artifactId>
            </plugin>
            <!-- For exec:exec, since Cassandra cannot run in the JVM of Maven. -->
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <configuration>
                    <executable>java</executable>
                    <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
                    <arguments>
                        <argument>@${project.basedir}/jvm.options</argument>
                        <argument>-classpath</argument>
                        <classpath/>
                        <argument>dev.outrigger.example.hosts.CassandraNode</argument>
                    </arguments>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <argLine>@${project.basedir}/jvm.options</argLine>
                    <systemPropertyVariables>
                        <!-- Alone in its ring, the node need not wait for others. -->
                        <cassandra.ring_delay_ms>0</cassandra.ring_delay_ms>
                        <cassandra.skip_wait_for_gossip_to_settle>0</cassandra.skip_wait_for_gossip_to_settle>
                        <!-- Cassandra's own late work would count as memory that the sidecar has left. -->
                        <cassandra.superuser_setup_delay_ms>0</cassandra.superuser_setup_delay_ms>
                        <cassandra.size_recorder_interval>0</cassandra.size_recorder_interval>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
