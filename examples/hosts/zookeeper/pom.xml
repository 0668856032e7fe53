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

    <artifactId>outrigger-host-zookeeper</artifactId>

    <name>Outrigger Hosts: ZooKeeper</name>
    <description>A ZooKeeper server with the sidecar in its process</description>

    <properties>
        <exec.skip>false</exec.skip>
        <exec.mainClass>dev.outrigger.example.hosts.ZooKeeperNode</exec.mainClass>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper</artifactId>
            <version>${zookeeper.version}</version>
        </dependency>
        <!-- ZooKeeper's server needs these two, and leaves them to whoever embeds it. -->
        <dependency>
            <groupId>io.dropwizard.metrics</groupId>
            <artifactId>metrics-core</artifactId>
            <version>4.2.30</version>
        </dependency>
        <dependency>
            <groupId>org.xerial.snappy</groupId>
            <artifactId>snappy-java</artifactId>
            <version>1.1.10.7</version>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-netty-http</artifactId>
            <version>${revision}</version>
        </dependency>
        <!-- Shows warnings and errors. Of the version that the host has. -->
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
            <version>2.0.13</version>
            <scope>runtime</scope>
        </dependency>

        <dependency>
            <groupId>dev.outrigger.hosts</groupId>
            <artifactId>outrigger-host-check</artifactId>
            <version>${revision}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
