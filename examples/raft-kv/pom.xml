<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger</groupId>
        <artifactId>outrigger-examples</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>outrigger-example-raft-kv</artifactId>

    <name>Outrigger Example: raft-kv</name>
    <description>A cluster of nodes that share a key-value store over Raft, each of which carries the sidecar</description>

    <properties>
        <!-- Each test starts a cluster of several processes. Two clusters at a time starve two cores, and elections time out. -->
        <forkCount>1</forkCount>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-example-kv-node</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-server</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-client</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-grpc</artifactId>
        </dependency>
        <!-- Ratis does not start without an implementation of its metrics. -->
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-metrics-default</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.rocksdb</groupId>
            <artifactId>rocksdbjni</artifactId>
        </dependency>

        <!-- The architecture test reads every module. -->
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- The drill of a recovery runs the tool. exec:java resolves its libraries anyway, for its own module. -->
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-backup-tool</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <id>default-compile</id>
                        <configuration>
                            <!-- The gRPC of Ratis has annotations whose classes it does not bring. -->
                            <compilerArgs combine.children="append">
                                <arg>-Xlint:-classfile</arg>
                            </compilerArgs>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>named-example</id>
            <activation>
                <property>
                    <name>example</name>
                    <value>raft-kv</value>
                </property>
            </activation>
            <properties>
                <exec.skip>false</exec.skip>
                <exec.mainClass>dev.outrigger.example.raft.RaftKv</exec.mainClass>
            </properties>
        </profile>
        <!-- This example refuses to start on Windows. -->
        <profile>
            <id>windows</id>
            <activation>
                <os>
                    <family>windows</family>
                </os>
            </activation>
            <properties>
                <skipTests>true</skipTests>
            </properties>
        </profile>
    </profiles>
</project>
