import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.http.auth.CertificateAuth;
import java.nio.file.Path;

class Callers {

    static Authenticator of(Path tokens) {
        return CertificateAuth.anyTrusted(Permission.READ).and("operator", Permission.WRITE).or(BearerAuth.fromFile(tokens));
    }
}
