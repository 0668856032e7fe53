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

    <artifactId>outrigger-guards</artifactId>

    <name>Outrigger Guards</name>
    <description>Tests of the whole library: its layers, its manual, and what its releases have stored and served</description>

    <properties>
        <!-- The tests compute more than they wait, and share the classes that they have read. A second JVM would read them again. -->
        <forkCount>1</forkCount>
    </properties>

    <!-- The quick start downloads these too, so they must stay small. -->
    <dependencies>
        <!-- Brings all modules of the library, and is the host for tests that need a real one. -->
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-example-kv-node</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-backup-tool</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Finds the strings in the library's bytecode, which ArchUnit does not show. -->
        <dependency>
            <groupId>org.ow2.asm</groupId>
            <artifactId>asm-analysis</artifactId>
            <version>${asm.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-failsafe-plugin</artifactId>
                    <configuration>
                        <!-- The integration tests share no classes that they have read, and none needs the machine for itself. -->
                        <forkCount>2</forkCount>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>
</project>
