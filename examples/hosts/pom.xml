<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <!-- No parent, and no dependencyManagement: each host runs with exactly the versions that Maven picks when the README's dependency is
         put below those that the host has. -->
    <groupId>dev.outrigger.hosts</groupId>
    <artifactId>outrigger-hosts</artifactId>
    <version>${revision}</version>
    <packaging>pom</packaging>

    <name>Outrigger Hosts</name>
    <description>Databases and frameworks that others wrote, with the sidecar in their process</description>

    <modules>
        <module>check</module>
        <module>scenario</module>
        <module>zookeeper</module>
        <module>kafka</module>
        <module>streams</module>
        <module>cassandra</module>
        <module>pekko</module>
        <module>spring-boot-3</module>
        <module>spring-boot-4</module>
        <module>tomcat</module>
        <module>listeners</module>
        <module>registries</module>
        <module>engines</module>
        <module>agent-check</module>
        <module>agent-zookeeper</module>
        <module>agent-kafka</module>
        <module>agent-cassandra</module>
        <module>agent-tomcat</module>
        <module>agent-generated</module>
    </modules>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <!-- Cassandra 5.0 needs the security manager, which Java 24 has disabled, and supports no Java after this one. -->
        <cassandra.release>17</cassandra.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <maven.deploy.skip>true</maven.deploy.skip>
        <maven.install.skip>true</maven.install.skip>

        <cassandra.version>5.0.9</cassandra.version>
        <junit.version>6.1.3</junit.version>
        <kafka.version>4.4.0</kafka.version>
        <pekko.version>1.7.1</pekko.version>
        <tomcat.version>10.1.55</tomcat.version>
        <zookeeper.version>3.9.6</zookeeper.version>

        <!-- exec:java visits every module; a host says false, and names its class. -->
        <exec.skip>true</exec.skip>
        <exec.mainClass>none</exec.mainClass>
        <exec.executable>none</exec.executable>

        <!-- The tests look at what is left in memory. Softly referenced objects, such as those in caches of the JDK, are to be gone by then. -->
        <argLine>--enable-native-access=ALL-UNNAMED -XX:SoftRefLRUPolicyMSPerMB=0</argLine>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <version>${junit.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <version>${revision}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.16.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                    <executions>
                        <!-- The tests of the agent start a product with these jars, so everything of Outrigger has the scope "test" there. -->
                        <execution>
                            <id>product-class-path</id>
                            <goals>
                                <goal>build-classpath</goal>
                            </goals>
                            <configuration>
                                <includeScope>runtime</includeScope>
                                <outputFile>${project.build.directory}/class-path.txt</outputFile>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.7.0</version>
                </plugin>
                <!-- Finds an installed JDK for the modules that start Cassandra. -->
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-toolchains-plugin</artifactId>
                    <version>3.3.0</version>
                    <executions>
                        <execution>
                            <id>jdk-of-cassandra</id>
                            <goals>
                                <goal>select-jdk-toolchain</goal>
                            </goals>
                            <configuration>
                                <version>[${cassandra.release},${cassandra.release}.999)</version>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>exec-maven-plugin</artifactId>
                    <version>3.8.1</version>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>
</project>
