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

    <!-- A program on the library. Its jar contains all that it needs. -->
    <artifactId>outrigger-agent</artifactId>

    <name>Outrigger Agent</name>
    <description>Probes, metrics and a status page for any JVM, as a Java agent</description>

    <properties>
        <maven.compiler.release>${sidecar.release}</maven.compiler.release>
        <skipPublishing>false</skipPublishing>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <!-- Otherwise a second build would take the shaded jar for the module's own, and shade it again. -->
        <maven.jar.forceCreation>true</maven.jar.forceCreation>
        <shaded.package>dev.outrigger.agent.shaded</shaded.package>
        <licenses.directory>${project.build.outputDirectory}/META-INF/outrigger-agent/licenses</licenses.directory>

        <snakeyaml.version>2.7</snakeyaml.version>
    </properties>

    <dependencies>
        <!-- The series jvm_* and process_* of jmx_exporter. They have no exemplars, so they need no tracer. -->
        <dependency>
            <groupId>io.prometheus</groupId>
            <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
            <optional>true</optional>
            <exclusions>
                <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-tracer-initializer</artifactId></exclusion>
            </exclusions>
        </dependency>
        <!-- Optional, so that a build that fetches the agent does not get the library too. -->
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-netty-http</artifactId>
            <optional>true</optional>
            <!-- The agent has no registry of metrics, and loads no native code. -->
            <exclusions>
                <exclusion><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId></exclusion>
                <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
            </exclusions>
        </dependency>
        <!-- The files of jmx_exporter are YAML 1.1. The version is not managed, so that the products in the tests keep theirs. -->
        <dependency>
            <groupId>org.yaml</groupId>
            <artifactId>snakeyaml</artifactId>
            <version>${snakeyaml.version}</version>
            <optional>true</optional>
        </dependency>

        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <finalName>${project.artifactId}</finalName>
        <plugins>
            <!-- The licences and notices that the libraries have in their jars, in a directory for each. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>licenses</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>unpack-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <excludeGroupIds>${project.groupId}</excludeGroupIds>
                            <includes>META-INF/*LICENSE*,META-INF/*NOTICE*,LICENSE*,NOTICE*</includes>
                            <fileMappers>
                                <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.FlattenFileMapper"/>
                            </fileMappers>
                            <outputDirectory>${licenses.directory}</outputDirectory>
                            <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                            <stripVersion>true</stripVersion>
                            <stripType>true</stripType>
                            <overWriteReleases>true</overWriteReleases>
                            <silent>true</silent>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- Compiles the classes that run first again, for Java 8: an older JVM must be able to leave a tool alone, or to say that it is too
                 old. A second execution of the compiler plugin would find them up to date. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>java-8</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <property name="first" value="**/Launcher.*,**/Arguments.*,**/MainClassFilter.*,**/Presets*.*,**/ExporterFileException.*"/>
                                <delete>
                                    <fileset dir="${project.build.outputDirectory}" includes="${first}"/>
                                </delete>
                                <javac srcdir="${project.build.sourceDirectory}" includes="${first}" sourcepath="" release="8"
                                       destdir="${project.build.outputDirectory}" encoding="UTF-8" debug="true" includeantruntime="false"
                                       classpathref="maven.compile.classpath">
                                    <compilerarg line="-Xlint:-options -nowarn"/>
                                </javac>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <createDependencyReducedPom>false</createDependencyReducedPom>
                            <!-- The JVM puts the jar on the class path of the host, which must find nothing in it that it looks for.
                                 This also renames the system properties of the libraries. -->
                            <relocations>
                                <relocation>
                                    <pattern>dev.outrigger.</pattern>
                                    <shadedPattern>${shaded.package}.outrigger.</shadedPattern>
                                    <excludes>
                                        <exclude>dev.outrigger.agent.**</exclude>
                                    </excludes>
                                </relocation>
                                <relocation>
                                    <pattern>com.fasterxml.jackson</pattern>
                                    <shadedPattern>${shaded.package}.jackson</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>io.netty</pattern>
                                    <shadedPattern>${shaded.package}.io.netty</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>io.prometheus</pattern>
                                    <shadedPattern>${shaded.package}.prometheus</shadedPattern>
                                </relocation>
                                <!-- Where client_java looks for its settings. Those of the host are not for our copy, which would fail on an unknown one. -->
                                <relocation>
                                    <pattern>prometheus.properties</pattern>
                                    <shadedPattern>${shaded.package}.prometheus.properties</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>prometheus.config</pattern>
                                    <shadedPattern>${shaded.package}.prometheus.config</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>PROMETHEUS_CONFIG</pattern>
                                    <shadedPattern>SHADED_PROMETHEUS_CONFIG</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>IO_PROMETHEUS</pattern>
                                    <shadedPattern>SHADED_IO_PROMETHEUS</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>org.jspecify</pattern>
                                    <shadedPattern>${shaded.package}.jspecify</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>org.slf4j</pattern>
                                    <shadedPattern>${shaded.package}.slf4j</shadedPattern>
                                </relocation>
                                <relocation>
                                    <pattern>org.yaml.snakeyaml</pattern>
                                    <shadedPattern>${shaded.package}.snakeyaml</shadedPattern>
                                </relocation>
                                <!-- Properties such as slf4j.provider. -->
                                <relocation>
                                    <pattern>slf4j.</pattern>
                                    <shadedPattern>${shaded.package}.slf4j.</shadedPattern>
                                </relocation>
                            </relocations>
                            <filters>
                                <filter>
                                    <artifact>*:*</artifact>
                                    <excludes>
                                        <exclude>module-info.class</exclude>
                                        <exclude>META-INF/*</exclude>
                                        <exclude>META-INF/maven/**</exclude>
                                        <exclude>META-INF/native-image/**</exclude>
                                        <exclude>META-INF/services/reactor.*</exclude>
                                        <exclude>META-INF/versions/**</exclude>
                                    </excludes>
                                </filter>
                                <!-- The agent only parses YAML. What writes it, or makes objects of it, stays out. -->
                                <filter>
                                    <artifact>org.yaml:snakeyaml</artifact>
                                    <excludes>
                                        <exclude>**/snakeyaml/Yaml*</exclude>
                                        <exclude>**/snakeyaml/TypeDescription*</exclude>
                                        <exclude>**/constructor/**</exclude>
                                        <exclude>**/emitter/**</exclude>
                                        <exclude>**/env/**</exclude>
                                        <exclude>**/extensions/**</exclude>
                                        <exclude>**/internal/**</exclude>
                                        <exclude>**/introspector/**</exclude>
                                        <exclude>**/representer/**</exclude>
                                        <exclude>**/serializer/**</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                                    <mainClass>dev.outrigger.agent.Launcher</mainClass>
                                    <manifestEntries>
                                        <Premain-Class>dev.outrigger.agent.Launcher</Premain-Class>
                                        <Implementation-Title>${project.name}</Implementation-Title>
                                        <Implementation-Version>${project.version}</Implementation-Version>
                                    </manifestEntries>
                                </transformer>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                                    <resource>META-INF/LICENSE</resource>
                                    <file>${maven.multiModuleProjectDirectory}/LICENSE</file>
                                </transformer>
                            </transformers>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- The jar exists only after the other tests have run, so its tests have names that Surefire leaves out. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <executions>
                    <execution>
                        <id>jar</id>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/*IT.java</include>
                            </includes>
                            <groups>jar</groups>
                            <excludedGroups>${excludedGroups}</excludedGroups>
                            <forkCount>${forkCount}</forkCount>
                            <skipITs>${skipTests}</skipITs>
                            <systemPropertyVariables>
                                <agent.jar>${project.build.directory}/${project.build.finalName}.jar</agent.jar>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
