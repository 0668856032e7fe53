<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger</groupId>
        <artifactId>outrigger-examples</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>outrigger-example-browser</artifactId>

    <name>Outrigger Example: status page in a browser</name>
    <description>Looks at the status pages of kv-node and raft-kv with Chromium, as an operator does</description>

    <properties>
        <!-- Each test starts several nodes and a browser. -->
        <forkCount>1</forkCount>
    </properties>

    <dependencies>
        <!-- The tests of the examples start, break and repair their nodes. -->
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-example-kv-node</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-example-raft-kv</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-example-raft-kv</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-chrome-driver</artifactId>
            <version>${selenium.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Finds what people with a screen reader, a keyboard or weak eyes cannot use. -->
        <dependency>
            <groupId>com.deque.html.axe-core</groupId>
            <artifactId>selenium</artifactId>
            <version>${axe-core.version}</version>
            <scope>test</scope>
            <exclusions>
                <!-- The drivers of all browsers, and a program that downloads them. -->
                <exclusion>
                    <groupId>org.seleniumhq.selenium</groupId>
                    <artifactId>selenium-java</artifactId>
                </exclusion>
                <exclusion>
                    <groupId>io.github.bonigarcia</groupId>
                    <artifactId>webdrivermanager</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
