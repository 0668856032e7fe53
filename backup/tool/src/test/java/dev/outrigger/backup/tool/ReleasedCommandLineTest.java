package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.AgeKey;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedFacts;
import dev.outrigger.testing.TarArchives;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Scripts for each release of the tool still work: its options, exit codes and JSON fields are the same. */
@NeedsUnix("the command restore")
class ReleasedCommandLineTest extends ToolTestBase {

    private static final ReleasedFacts OPTIONS =
            new ReleasedFacts("tool-options.txt", "Scripts use these. Keep each name, and make a new option optional.");
    private static final ReleasedFacts EXIT_CODES = new ReleasedFacts(
            "tool-exit-codes.txt", "Scripts test these. Keep each number and kind, and give a new case a new number.");
    private static final ReleasedFacts FIELDS =
            new ReleasedFacts("tool-fields.txt", "Scripts read these. Keep each field and its type.");

    /** These fields have a fixed set of values, which scripts compare. */
    private static final Set<String> ENUMERATIONS = Set.of("status", "state", "signature", "depth", "result");

    private static final Optional<Instant> LOCKED_UNTIL = Optional.of(Instant.parse("2999-01-01T00:00:00Z"));

    private final Set<String> facts = new TreeSet<>();

    @Test
    void eachReleasedOptionIsAccepted() throws IOException {
        CommandLine tool = new CommandLine(BackupTool.class);
        addArguments("tool", tool.getCommandSpec());
        tool.getSubcommands().forEach((name, command) -> addArguments(name, command.getCommandSpec()));

        OPTIONS.assertKeptIn(facts);
    }

    private void addArguments(String name, CommandSpec command) {
        long required = command.args().stream().filter(ArgSpec::required).count();
        facts.add(name + ": the number of required arguments and options is " + required);
        command.positionalParameters()
                .forEach(value -> facts.add(name + ": argument " + value.index() + " is " + value.paramLabel()));
        command.optionsMap().forEach((spelling, option) -> {
            String subject = name + ": option " + spelling;
            facts.add(subject + (option.arity().max() == 0 ? " needs no value" : " takes a value"));
            if (!option.required()) {
                facts.add(subject + " is optional");
            }
            if (option.isMultiValue()) {
                facts.add(subject + " may be repeated");
            }
        });
    }

    @Test
    void eachCaseEndsWithItsReleasedExitCode() throws Exception {
        writeBackups();
        String tooLong = ("d".repeat(250) + "/").repeat(16) + "f".repeat(79);
        backups.backup("deep", backups.table("deep", "t", List.of(List.of(TestBackups.file(tooLong, "x")))));

        addEnd("success", run("verify backups good --json"));
        addEnd("lack of memory", Run.in(home, withoutMemory(), false, "list", "~/backups", "--json"));
        addEnd("an unknown option", run("list backups --no-such-option --json"));
        addEnd("a target that is not empty", run("extract backups good --to key --json"));
        addEnd("a damaged archive", run("verify backups rotten --json"));
        addEnd("a damaged manifest", run("verify backups cut --json"));
        addEnd("an unknown location", run("list nowhere --json"));
        addEnd("an unknown backup", run("show backups nothing --json"));
        addEnd("an unknown table", run("show backups good --table nothing --json"));
        addEnd("a missing signature", run("verify backups good --signing-key-file key --json"));
        addEnd("a store that refuses", runInBucket("verify s3://backups good", "shard-0-orders-good.tar.zst"));
        addEnd("a target that cannot be written", run("extract backups deep --to out --json"));
        addEnd("a newer format", run("verify backups later --json"));
        addEnd("a missing private key", run("extract backups secret --to secret --json"));
        writePartialBackup();
        addEnd("a newest backup that is partial", run("restore partial --writer node-1 --to data --json"));
        facts.add("a closed output ends with exit code " + runWithClosedOutput());

        EXIT_CODES.assertKeptIn(facts);
        assertThat(ExitCode.values())
                .as("each exit code needs a case in this test")
                .allMatch(code -> facts.stream().anyMatch(fact -> fact.endsWith("exit code " + code.number())));
    }

    private void addEnd(String situation, Run run) {
        facts.add(situation + " ends with exit code " + run.code());
        run.json()
                .optionalObject("error")
                .flatMap(error -> error.optionalString("kind"))
                .ifPresent(kind -> facts.add(situation + " has the error kind " + kind));
    }

    private static Map<String, String> withoutMemory() {
        return new AbstractMap<>() {
            @Override
            public Set<Entry<String, String>> entrySet() {
                throw new OutOfMemoryError("on purpose");
            }
        };
    }

    private int runWithClosedOutput() throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        PrintStream err = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        return BackupTool.run(new Invocation(
                List.of("list", "backups"),
                Map.of(),
                home,
                InputStream.nullInputStream(),
                closed,
                err,
                false,
                Run.NO_RETRIES));
    }

    /** Runs the tool on the backups as a bucket with Object Lock, which does not return one object. */
    private Run runInBucket(String line, String refused) throws IOException {
        System.setProperty("aws.accessKeyId", "operator");
        System.setProperty("aws.secretAccessKey", "not-a-secret");
        try (FakeBucket bucket = new FakeBucket(backups.directory)) {
            bucket.refusals.put(refused, "AccessDenied");
            bucket.lockedUntil = LOCKED_UNTIL;
            return run(line + " --json --s3-region eu-west-3 --s3-endpoint " + bucket.endpoint());
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    @Test
    void eachReleasedFieldIsPrintedWithItsType() throws Exception {
        writeBackups();
        new TestBackups(home.resolve("backups/below")).small("other");
        TarArchives.unpack(RELEASES.resolve("incremental.tar.gz"), home, path -> path.contains("backups/notes/"));
        TarArchives.unpack(RELEASES.resolve("encrypted.tar.gz"), home, path -> path.contains("backups/kv/"));

        addFields("list backups");
        addFields("list backups --signing-key-file key");
        addFields("list var/backups/notes");
        addFields("list nowhere");
        addFields("show var/backups/kv monday");
        for (String backup : List.of(
                "backups good",
                "backups rotten",
                "backups half",
                "backups secret",
                "backups signed --signing-key-file key",
                "backups nothing",
                "var/backups/notes monday")) {
            addFields("show " + backup);
            addFields("show " + backup + " --files");
            addFields("verify " + backup);
            addFields("extract " + backup + " --to "
                    + Files.createTempDirectory(home, "out").getFileName());
        }
        addFields("extract backups good --table users --shard 0 --file a.txt --to one");
        writePartialBackup();
        Files.createDirectory(home.resolve("none"));
        addFields("restore none --writer node-1 --if-any-backup --to data");
        for (String options : List.of("--writer node-1", "empty", "part", "part --replace", "part --if-empty")) {
            addFields("restore partial --to data " + options);
        }
        new TestBackups(home.resolve("none/below")).small("other");
        addFields("restore none --writer node-1 --to above");
        backups.backup("whole", backups.table("whole", "t", 1));
        addFields("restore backups whole --signing-key-file key --to signed");
        addFields("tool --no-such-option");
        backups.location = "s3://backups";
        backups.lockedUntil = LOCKED_UNTIL;
        backups.small("locked");
        String archive = "shard-0-orders-locked.tar.zst";
        addFields("list", runInBucket("list s3://backups", "good-cluster-metadata.json"));
        addFields("show", runInBucket("show s3://backups locked --files", archive));
        addFields("verify", runInBucket("verify s3://backups locked", archive));
        addFields("extract", runInBucket("extract s3://backups locked --to refused", archive));

        FIELDS.assertKeptIn(facts);
    }

    /** Writes the location {@code partial}, whose newest backup is partial. */
    private void writePartialBackup() throws Exception {
        TestBackups partial = new TestBackups(home.resolve("partial"));
        partial.backup("empty");
        partial.backup("part", partial.table("part", "t", 1), ManifestTable.failed(new TableName("u"), "no snapshot"));
    }

    /** Writes a backup in each state. */
    private void writeBackups() throws Exception {
        backups.record(backups.small("good"), Outcome.VERIFIED_BY_RESTORE);
        backups.record(
                backups.small("rotten"),
                Outcome.DAMAGED,
                new DamagedFile(
                        new ObjectName("shard-0-orders-rotten.tar.zst"),
                        Optional.of("part-0"),
                        Damage.of(Damage.Kind.MISSING, "gone")));
        Files.delete(backups.directory.resolve("shard-0-orders-rotten.tar.zst"));
        TestBackups.flipByte(backups.directory.resolve("shard-1-orders-rotten.tar.zst"));
        backups.backup("half", backups.table("half", "t", 1), ManifestTable.failed(new TableName("u"), "no snapshot"));
        backups.backup("cut");
        backups.edit("cut-cluster-metadata.json", text -> text.substring(0, 20));
        backups.backup("later");
        backups.edit("later-cluster-metadata.json", text -> text.replace("reader_version\":1", "reader_version\":99"));
        backups.recipients = ParsedRecipients.parse(AgeKey.FIRST.recipient()).usable();
        backups.small("secret");
        backups.recipients = Recipients.NONE;
        Files.writeString(home.resolve("key"), TestBackups.KEY);
        backups.signWith(TestBackups.KEY);
        backups.small("signed");
    }

    private void addFields(String line) throws IOException {
        addFields(line.split(" ", -1)[0], run(line + " --json"));
    }

    private void addFields(String command, Run run) throws IOException {
        try (JsonParser json = new JsonFactory().createParser(run.out())) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token.isScalarValue() || token.isStructStart()) {
                    addValue(command, json, token);
                }
            }
        }
    }

    private void addValue(String command, JsonParser json, JsonToken token) throws IOException {
        String path = json.getParsingContext().pathAsPointer().toString().replaceAll("/\\d+", "[]");
        if (path.isEmpty() || token == JsonToken.VALUE_NULL) {
            return;
        }
        String subject = command + ": field " + path.substring(1).replace('/', '.');
        facts.add(subject + " is " + type(token));
        if (ENUMERATIONS.contains(path.substring(path.lastIndexOf('/') + 1))) {
            facts.add(subject + " can be " + json.getText());
        }
    }

    private static String type(JsonToken token) {
        if (token.isStructStart()) {
            return token == JsonToken.START_ARRAY ? "an array" : "an object";
        }
        return token.isNumeric() ? "a number" : token.isBoolean() ? "a boolean" : "a string";
    }
}
