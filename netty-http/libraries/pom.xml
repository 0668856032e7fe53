<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger</groupId>
        <artifactId>outrigger</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <!-- A level of the dependency tree, without code. Of two versions of a library, Maven picks the one that is nearer to the host. If
         netty-http named these itself, a host that has Netty through its database would get a mixture of both versions; with it, Cassandra
         does not start. It has an empty jar, because Gradle puts a dependency of the type "pom" among the jars, where tools refuse it. -->
    <artifactId>outrigger-netty-libraries</artifactId>

    <name>Outrigger Netty Libraries</name>
    <description>The Netty artifacts that outrigger-netty-http needs, where the host has none</description>

    <properties>
        <skipPublishing>false</skipPublishing>
    </properties>

    <dependencies>
        <!-- Single artifacts, so that they stay consistent when a host's own BOM says another version, down to 4.1.86. -->
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-classes-epoll</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-x86_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-aarch_64</classifier>
            <scope>runtime</scope>
        </dependency>
    </dependencies>
</project>
