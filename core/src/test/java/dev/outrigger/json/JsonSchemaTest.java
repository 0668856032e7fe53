package dev.outrigger.json;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonSchemaTest {

    @Test
    void fieldsAreListedInOrderAndRequiredUnlessOptional() {
        JsonSchema shape = JsonSchema.object()
                .field("b", JsonSchema.string())
                .optional("c", JsonSchema.bool())
                .field("a", JsonSchema.integer(1, 300));

        assertThat(shape.keywords())
                .containsEntry("type", "object")
                .containsEntry("required", List.of("b", "a"))
                .extractingByKey("properties")
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.MAP)
                .containsExactly(
                        Map.entry("b", JsonSchema.string()),
                        Map.entry("c", JsonSchema.bool()),
                        Map.entry("a", JsonSchema.integer(1, 300)));
    }

    @Test
    void aDescribedFieldKeepsItsSchemaAndIsRequiredUnlessOptional() {
        JsonSchema shape = JsonSchema.object()
                .field("a", JsonSchema.time().nullable(), "The first.")
                .optional("b", JsonSchema.bool(), "The second.");

        assertThat(shape.keywords()).containsEntry("required", List.of("a"));
        assertThat(keywordsOf(shape, "a"))
                .isEqualTo(
                        Map.of("description", "The first.", "type", List.of("string", "null"), "format", "date-time"));
        assertThat(keywordsOf(shape, "b")).isEqualTo(Map.of("description", "The second.", "type", "boolean"));
    }

    @Test
    void aDescribedFieldRefersToItsNamedSchema() {
        JsonSchema named = JsonSchema.object().named("Progress");

        assertThat(keywordsOf(JsonSchema.object().field("a", named, "The first."), "a"))
                .isEqualTo(Map.of("description", "The first.", "$ref", named));
    }

    private static Map<String, Object> keywordsOf(JsonSchema object, String field) {
        Map<?, ?> properties = (Map<?, ?>) requireNonNull(object.keywords().get("properties"));
        return ((JsonSchema) requireNonNull(properties.get(field))).keywords();
    }

    @Test
    void derivingFromASchemaDoesNotChangeIt() {
        JsonSchema empty = JsonSchema.object();
        empty.field("a", JsonSchema.string()).named("A");

        assertThat(empty).isEqualTo(JsonSchema.object());
        assertThatThrownBy(() -> empty.keywords().put("type", "array"))
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void nullIsAnAdditionalTypeOrAnAdditionalSchema() {
        assertThat(JsonSchema.time().nullable().keywords())
                .containsEntry("type", List.of("string", "null"))
                .containsEntry("format", "date-time");
        JsonSchema named = JsonSchema.object().named("Progress");
        assertThat(named.nullable().keywords().get("anyOf").toString()).isEqualTo("[Progress, {type=null}]");
        // An enum lists all allowed values, so an additional type "null" would have no effect.
        assertThat(JsonSchema.enumOf("timeout").nullable().keywords()).containsOnlyKeys("anyOf");
    }

    @Test
    void aNameWithOtherCharactersIsRejected() {
        assertThat(JsonSchema.string().named("Node-Status_1.0").name()).contains("Node-Status_1.0");
        for (String name : new String[] {"", "a b", "a/b", "ä"}) {
            assertThatThrownBy(() -> JsonSchema.string().named(name))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("expected");
        }
    }
}
