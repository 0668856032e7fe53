# An image of kv-node. From the root of the repository:
#   docker build -f examples/deploy/Dockerfile -t kv-node .
#   docker run --hostname kv-1 --stop-timeout 60 -p 127.0.0.1:6000:6000 -p 127.0.0.1:8080:8080 -v kv-data:/data kv-node
# Without --stop-timeout, Docker kills the node 10 s after it has told it to stop. Without --hostname, a new container would not
# recognize the backups of a lost volume. To keep backups off that volume, mount another one and add --backup-root.
FROM maven:3-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -q -B -DskipTests -pl examples/kv-node -am package dependency:copy-dependencies \
        -DincludeScope=runtime -DoutputDirectory=target/lib \
    && cp -R examples/kv-node/target/lib /kv-node \
    && cp examples/kv-node/target/outrigger-example-kv-node-*.jar /kv-node

FROM eclipse-temurin:25-jre
RUN useradd --uid 10001 --create-home kv && install -d -o kv /data
COPY --from=build /kv-node /kv-node
USER 10001
VOLUME /data
EXPOSE 6000 8080
# The JVM is process 1, so that it receives the signal to stop. RESP has no password, and the sidecar has none without OUTRIGGER_TOKEN_FILE: do not
# publish the ports to a network that you do not trust.
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-XX:MaxRAMPercentage=50", "-cp", "/kv-node/*", \
    "dev.outrigger.example.kv.KvNode", "--data=/data", "--address=0.0.0.0", "--ops-address=0.0.0.0", "--insecure"]
