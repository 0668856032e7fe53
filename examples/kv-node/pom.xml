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

    <artifactId>outrigger-example-kv-node</artifactId>

    <name>Outrigger Example: kv-node</name>
    <description>A single-node key-value store on RocksDB that speaks RESP and carries the sidecar</description>

    <dependencies>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-core</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-netty-http</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-backup</artifactId>
        </dependency>
        <dependency>
            <groupId>com.exceptionfactory.jagged</groupId>
            <artifactId>jagged-x25519</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-all</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-codec-redis</artifactId>
        </dependency>
        <dependency>
            <groupId>io.prometheus</groupId>
            <artifactId>simpleclient</artifactId>
        </dependency>
        <dependency>
            <groupId>io.prometheus</groupId>
            <artifactId>simpleclient_hotspot</artifactId>
        </dependency>
        <dependency>
            <groupId>org.rocksdb</groupId>
            <artifactId>rocksdbjni</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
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

    <profiles>
        <profile>
            <id>default-example</id>
            <activation>
                <property>
                    <name>!example</name>
                </property>
            </activation>
            <properties>
                <exec.skip>false</exec.skip>
                <exec.mainClass>dev.outrigger.example.kv.KvNode</exec.mainClass>
            </properties>
        </profile>
        <profile>
            <id>named-example</id>
            <activation>
                <property>
                    <name>example</name>
                    <value>kv-node</value>
                </property>
            </activation>
            <properties>
                <exec.skip>false</exec.skip>
                <exec.mainClass>dev.outrigger.example.kv.KvNode</exec.mainClass>
            </properties>
        </profile>
    </profiles>
</project>
