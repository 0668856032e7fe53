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

    <artifactId>outrigger-example-log-store</artifactId>

    <name>Outrigger Example: log-store</name>
    <description>A small store of logs in directories, which gets the sidecar and backups with one method</description>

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
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <profiles>
        <profile>
            <id>named-example</id>
            <activation>
                <property>
                    <name>example</name>
                    <value>log-store</value>
                </property>
            </activation>
            <properties>
                <exec.skip>false</exec.skip>
                <exec.mainClass>dev.outrigger.example.log.LogStore</exec.mainClass>
            </properties>
        </profile>
    </profiles>
</project>
