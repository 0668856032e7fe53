import dev.outrigger.backup.Backups;
import dev.outrigger.backup.ClusterSnapshots;
import dev.outrigger.backup.spi.*;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;

/** Stands for your engine. Each call returns when the whole cluster has finished. */
interface Grid {
    void createSnapshot(String name);
    boolean isIntact(String snapshot);
    void dropUserData();
    void restoreUserData(String snapshot);
    ConcurrentMap<String, String> replicatedMap(String name);
}

record GridBackups(Grid grid, Path snapshotDirectory) implements SnapshotEngine {

    /** {@code sidecars} maps every member, including this one, to its sidecar's URL, such as http://10.0.0.1:8080. */
    OpsSidecar start(String self, Map<String, String> sidecars, String token, Path state, String root) throws IOException {
        ConcurrentMap<String, String> map = grid.replicatedMap("plans");
        PlanStore plans = PlanStore.ofMap(map.entrySet(), Map.Entry::getKey, map::get, map::putIfAbsent, map::replace, map::remove);
        Backups backups = ClusterSnapshots.of(this, self, sidecars, plans, PeerAccess.ofToken(token))
                .builder("grid", "1.0", state)
                .writer("grid-cluster")
                .root(root)
                .open();
        URI own = URI.create(sidecars.get(self));
        return OpsSidecar.builder(self).listen(own.getHost(), own.getPort())
                .auth(BearerAuth.of("admin", token, Permission.WRITE)).install(backups).start();
    }

    public void takeSnapshot(String name) {
        grid.createSnapshot(name);
    }

    public void checkSnapshot(String name) throws IOException { // Optional. Runs before anything is dropped.
        if (!grid.isIntact(name)) {
            throw new IOException("The snapshot " + name + " is damaged.");
        }
    }

    public boolean dropData() {
        grid.dropUserData(); // If the engine cannot restore over existing data.
        return true; // From here on, no member is ready until a restore succeeds.
    }

    public void restoreSnapshot(String name) {
        grid.restoreUserData(name);
    }

    public boolean rebalances() {
        return true;
    }
}
