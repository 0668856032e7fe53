package dev.outrigger.http;

import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Reads the JSON body of a request. Errors become the problem that the client gets. */
public final class JsonBody {

    private JsonBody() {}

    /**
     * Reads the body of a request as one JSON object.
     *
     * @param reader reads fields of the object; other fields are ignored
     * @throws ProblemException with 415 if the {@code Content-Type} is not {@code application/json} (with or without
     *     parameters), with 400 if the body is not a JSON object or a field is missing or has the wrong type
     */
    public static <T> T read(Request request, Function<JsonObject, T> reader) {
        requireJson(request.headers("Content-Type"));
        try {
            return reader.apply(parse(request.body()));
        } catch (JsonFormatException e) {
            throw Problem.badRequest(e.getMessage()).asException();
        }
    }

    private static JsonObject parse(byte[] body) {
        try {
            return JsonReader.object(body);
        } catch (JsonFormatException e) {
            throw Problem.badRequest("Cannot read the body as " + e.getMessage() + ". Send one valid JSON object.")
                    .asException();
        }
    }

    private static void requireJson(List<String> contentTypes) {
        if (contentTypes.size() != 1 || !isJson(contentTypes.get(0))) {
            throw Problem.of(415, "Send the body as JSON, with the header 'Content-Type: application/json'.")
                    .asException();
        }
    }

    private static boolean isJson(String contentType) {
        int parameters = contentType.indexOf(';');
        String mediaType = parameters < 0 ? contentType : contentType.substring(0, parameters);
        return mediaType.strip().toLowerCase(Locale.ROOT).equals(Response.JSON);
    }
}
