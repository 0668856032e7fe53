package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignatureTest extends ToolTestBase {

    private static final String WITH_KEY = " --signing-key-file key";

    @Test
    void eachCommandSaysWhetherItHasCheckedTheSignature() throws Exception {
        backups.signWith(TestBackups.KEY);
        backups.small("b1");
        Files.writeString(home.resolve("key"), TestBackups.KEY);

        for (String line : List.of("show backups b1", "verify backups b1", "extract backups b1 --to out")) {
            assertThat(run(line).succeeded().out()).contains("The signature was not checked");
            assertThat(run(line.replace("out", "out2") + WITH_KEY).succeeded().out())
                    .contains("The signature is valid.");
        }
    }

    @Test
    void anotherKeyIsNoDamageAndHidesNoBackup() throws Exception {
        backups.small("unsigned");
        backups.signWith("the key of last year");
        backups.small("old");
        backups.write(backups.backup("gone").withStatus(ManifestStatus.DELETED));
        Files.writeString(home.resolve("key"), TestBackups.KEY);

        run("list backups" + WITH_KEY).failed(ExitCode.SIGNATURE, "fits no listed backup");
        run("verify backups unsigned" + WITH_KEY).failed(ExitCode.SIGNATURE, "is not signed");
        run("extract backups old --to out" + WITH_KEY).failed(ExitCode.SIGNATURE, "another key");
        assertThat(home.resolve("out")).doesNotExist();

        backups.signWith(TestBackups.KEY);
        backups.small("new");
        Run list = run("list backups --json" + WITH_KEY).succeeded();
        assertThat(list.each("backups", "signature")).containsExactly("valid", "invalid", "invalid");
        assertThat(list.each("backups", "status")).containsOnly("completed");
    }

    @Test
    void onlyABackupWithoutASignatureGetsTheAdviceToCheckNoneAndItsCost() throws Exception {
        backups.small("unsigned");
        backups.signWith("the key of last year");
        backups.small("old");
        backups.signWith(TestBackups.KEY);
        backups.small("edited");
        backups.edit("edited-cluster-metadata.json", text -> text + "\n");
        Files.writeString(home.resolve("key"), TestBackups.KEY);

        run("verify backups unsigned" + WITH_KEY).failed(ExitCode.SIGNATURE, "leave out", "forged");
        for (String id : new String[] {"old", "edited"}) {
            assertThat(run("verify backups " + id + WITH_KEY)
                            .failed(ExitCode.SIGNATURE, "its manifest was changed", "give the key")
                            .err())
                    .doesNotContain("leave out", "Without");
        }
    }

    @Test
    void eachOfSeveralKeysIsAccepted() throws Exception {
        backups.signWith("the key of last year");
        backups.small("old");
        backups.signWith(TestBackups.KEY);
        backups.small("new");
        Files.writeString(home.resolve("key"), TestBackups.KEY);
        Files.writeString(home.resolve("earlier"), "the key of last year");
        String both = WITH_KEY + " --signing-key-file earlier";

        assertThat(run("list backups --json" + both).each("backups", "signature"))
                .containsExactly("valid", "valid");
        run("verify backups old" + both).succeeded();
        run("--signing-key-file earlier verify backups old" + WITH_KEY).succeeded();
        Files.writeString(home.resolve("earlier"), "the key of last year\n");
        run("verify backups old" + both).failed(ExitCode.SIGNATURE, "key 2 of 2 without the line end");
    }

    @ParameterizedTest
    @CsvSource({"'', LF, without the line end", "'', CRLF, without the line end", "LF, '', with LF", "LF, CRLF, with LF"
    })
    void aLineEndCountsAsOnANodeAndIsNamed(String ofNode, String ofFile, String words) throws Exception {
        backups.signWith(keyWith(ofNode));
        backups.backup("b1");

        Files.writeString(home.resolve("key"), keyWith(ofFile));
        run("verify backups b1" + WITH_KEY).failed(ExitCode.SIGNATURE, words);
        Files.writeString(home.resolve("key"), keyWith(ofNode));
        run("verify backups b1" + WITH_KEY).succeeded();
    }

    private static String keyWith(String end) {
        return TestBackups.KEY + end.replace("CR", "\r").replace("LF", "\n");
    }

    @Test
    void aShortKeyIsWrongUse() throws Exception {
        Files.writeString(home.resolve("key"), "short");

        run("list backups" + WITH_KEY).failed(ExitCode.USAGE, "5 bytes");
    }
}
