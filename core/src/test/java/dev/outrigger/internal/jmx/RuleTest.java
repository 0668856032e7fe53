package dev.outrigger.internal.jmx;

import static dev.outrigger.internal.jmx.Leaves.leaf;
import static dev.outrigger.internal.jmx.Leaves.rule;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.metrics.JmxRule;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.RuleSets;
import java.util.List;
import java.util.Map;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** Where jmx_exporter 1.0.1 or 0.20.0 has the feature, the expected samples are those of its output. */
class RuleTest {

    private static final Leaf LEAF = leaf("a:type=T,name=N", "GCTimeMs");

    @Test
    void theTextHasTheKeysInOrderThePathAndJavasFormOfTheValue() {
        Rule rule = RuleSets.of(JmxRule.builder()).rules().get(0);

        assertThat(rule.text(leaf("m:z=\"q\",a=1", "used", "Outer", "inner"), 1e10))
                .isEqualTo("m<z=\"q\", a=1><Outer, inner>used: 1.0E10");
    }

    @Test
    void theFirstMatchWinsEvenIfItGivesNothing() {
        assertThat(sample(5, rule("b<", "x"), rule("a<", "y"), rule("a<", "z"))).isEqualTo("y{} 5.0");
        assertThat(sample(5, rule("a<", ""), JmxRule.builder())).isEqualTo("dropped");
        assertThat(sample(5, rule("a<", "x").value("many"), JmxRule.builder())).isEqualTo("dropped");
        assertThat(sample(5, rule("b<", "x"))).isEqualTo("dropped");
        assertThat(sample(5)).isEqualTo("dropped");
    }

    @Test
    void theRightmostStartWins() {
        assertThat(sample(5, rule("(\\w+)=", "$1"))).isEqualTo("e{} 5.0");
    }

    @Test
    void aTextWithALineBreakMatchesOnlyAPatternThatCoversIt() {
        assertThat(sample("x\ny", rule("a<", "x").value("1"))).isEqualTo("dropped");
        assertThat(sample("x\n", rule("a<", "x").value("1"))).isEqualTo("dropped");
        assertThat(sample("x\ny", rule("(?s): .*", "x").value("1"))).isEqualTo("x{} 1.0");
        assertThat(sample("x\ny", rule("a<", "x").value("1").cache(true))).isEqualTo("x{} 1.0");
        RuleCache withoutPattern = RuleSets.of(JmxRule.builder()).cache(leaf("a:k=v", "x\ny"));
        assertThat(Leaves.sample(withoutPattern, 1)).isEqualTo("a_v_x_y{} 1.0");
    }

    @Test
    void templatesAreThoseOfJavasMatcher() {
        assertThat(sample(5, rule("(a)<(?<first>t)(z)?", "x$10$11${first}$3").label("v", "\\$1\\\\")))
                .isEqualTo("xa0a1t{v=\"$1\\\\\"} 5.0");
        assertThat(sample(5, rule("a<(.)(.)(.)(.)(.)(.)(.)(.)(.)(.)", "$10"))).isEqualTo("a{} 5.0");
    }

    @Test
    void aLabelWithAnEmptyNameOrValueIsLeftOut() {
        assertThat(sample(
                        5,
                        rule("a<(z)?", "x").label("a-b", "$1").label("a.b", "b").label("$1", "c")))
                .isEqualTo("x{a_b=\"b\"} 5.0");
    }

    @Test
    void onlyAValueLetsAStringGiveASample() {
        assertThat(sample("12", rule("a<", "x"))).isEqualTo("dropped");
        assertThat(sample(" 12d ", rule(": (.*)", "x").value("$1"))).isEqualTo("x{} 12.0");
        assertThat(sample(5, rule("a<", "x").value(""))).isEqualTo("x{} 5.0");
    }

    @Test
    void theFactorAppliesToNumbersAndValuesButNotToBooleans() {
        assertThat(sample(5, rule("a<", "x").valueFactor(2))).isEqualTo("x{} 10.0");
        assertThat(sample(true, rule("a<", "x").valueFactor(2).value("3"))).isEqualTo("x{} 6.0");
        assertThat(sample(true, rule("a<", "x").valueFactor(2))).isEqualTo("x{} 1.0");
        assertThat(sample(false, rule("a<", "x").valueFactor(2))).isEqualTo("x{} 0.0");
    }

    @Test
    void aFloatThatPassesThroughAGroupIsParsedFromItsText() {
        assertThat(sample(0.1f, rule(": (.*)", "x"))).isEqualTo("x{} 0.10000000149011612");
        assertThat(sample(0.1f, rule(": (.*)", "x").value("$1"))).isEqualTo("x{} 0.1");
    }

    @Test
    void onlyGaugeAndCounterAreTypes() {
        assertThat(series(rule("a<", "x").type(MetricType.GAUGE)).type()).isEqualTo(MetricType.GAUGE);
        assertThat(series(rule("a<", "x").type(MetricType.COUNTER)).type()).isEqualTo(MetricType.COUNTER);
        assertThatIllegalArgumentException().isThrownBy(() -> JmxRule.builder().type(MetricType.SUMMARY));
        assertThat(series(rule("a<", "x_total")).type()).isEqualTo(MetricType.UNKNOWN);
    }

    @Test
    void snakeCaseChangesOnlyTheAttributeAndBeforeTheMatch() {
        RuleCache cache = RuleSets.of(rule("<(\\w+)>(in_item)", "$1_$2").attrNameSnakeCase(true))
                .cache(leaf("f:k=v", "inItem", "OutEr"));

        assertThat(Leaves.sample(cache, 3)).isEqualTo("OutEr_in_item{} 3.0");
        assertThat(List.of("GCTimeMs", "_Ab", "A B", "ÄbÖc_Dé9Xİx", ""))
                .map(ExporterNaming::snakeCase)
                .containsExactly("gctime_ms", "_ab", "a _b", "äb_öc_dé9_xix", "");
    }

    @Test
    void aRuleWithCacheSeesAPlaceholder() {
        assertThat(sample(5, rule(": (.*)", "x").label("v", "$1").cache(true))).isEqualTo("x{v=\"<cache>\"} 5.0");
        assertThat(sample(5, rule(": (\\d+)", "x").cache(true))).isEqualTo("dropped");
    }

    @Test
    void theDefaultNameJoinsDomainFirstKeyPathAndAttribute() {
        RuleCache cache = RuleSets.of(JmxRule.builder().attrNameSnakeCase(true))
                .cache(leaf("9d:k=_v_,e=,q=\"a\",9z=1,A-b=2", "inItem", "OutEr"));

        assertThat(Leaves.sample(cache, 3))
                .isEqualTo("_9d_v_OutEr_in_item{A_b=\"2\",_9z=\"1\",e=\"\",q=\"\\\"a\\\"\"} 3.0");
    }

    @Test
    void theDefaultHelpNamesTheAttributeAfterItsDescription() {
        RuleSet rules = RuleSets.of(JmxRule.builder().attrNameSnakeCase(true));
        Leaf described = new Leaf("a", LEAF.keys(), List.of(), "GCTimeMs", "Desc");

        assertThat(((Series) rules.cache(described).apply(1)).help())
                .isEqualTo("Desc a:name=N,type=T,attribute=GCTimeMs");
        assertThat(((Series) rules.cache(leaf("b:k=v", "X")).apply(1)).help())
                .isEqualTo("b:name=null,type=null,attribute=X");
        assertThat(series(rule("name=(.)", "x").help("Of $1.")).help()).isEqualTo("Of N.");
    }

    @Test
    void otherCharactersBecomeOneUnderscore() {
        assertThat(sample(
                        5,
                        rule("a<", "__x:y.-_é")
                                .label("__a", "a")
                                .label("9", "b")
                                .label("-", "c")))
                .isEqualTo("_x:y_{_=\"c\",_9=\"b\",_a=\"a\"} 5.0");
        assertThat(series(rule("a<", "٣x")).name()).isEqualTo("__x");
    }

    @Test
    void reservedEndingsAreRemovedRepeatedlyForEveryType() {
        assertThat(List.of("x_total_info.total", "x_created_bucket", "x_count", "x_sum", "X_TOTAL", "_info_total"))
                .map(name -> series(rule("a<", name).type(MetricType.GAUGE)).name())
                .containsExactly("x", "x", "x_count", "x_sum", "X_TOTAL", "info");
    }

    @Test
    void lowerCaseComesBeforeTheEndingsAndInferredCounters() {
        JmxRule.Builder rule = rule("a<", "X_TOTAL").label("L", "V").type(MetricType.GAUGE);

        Series lowerName = series(JmxRules.builder().lowercaseOutputName(true).inferCounterTypeFromName(true), rule);
        Series lowerLabel =
                series(JmxRules.builder().lowercaseOutputLabelNames(true).inferCounterTypeFromName(true), rule);

        assertThat(lowerName.name() + lowerName.labels() + lowerName.type()).isEqualTo("x{L=\"V\"}COUNTER");
        assertThat(lowerLabel.name() + lowerLabel.labels() + lowerLabel.type()).isEqualTo("X_TOTAL{l=\"V\"}GAUGE");
    }

    @Test
    void theNamesOf020KeepTheirEndings() {
        assertThat(series(JmxRules.builder().namesOf020(true), rule("a<", "x.info_total"))
                        .name())
                .isEqualTo("x_info_total");
    }

    @Test
    void theObjectNameIsTheMatchedTextBeforeItsLastColon() {
        RuleCache cache =
                RuleSets.of(rule("a<", "x").value("1").attrNameSnakeCase(true)).cache(LEAF);

        assertThat(((Series) cache.apply(5)).objectName()).isEqualTo("a<type=T, name=N><>gctime_ms");
        assertThat(((Series) cache.apply("b:c")).objectName()).isEqualTo("a<type=T, name=N><>gctime_ms: b");
    }

    @Test
    void onlyWhatTheExporterRefusesIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JmxRule.builder().pattern("("))
                .withMessageContaining("'('");
        assertThatIllegalArgumentException().isThrownBy(JmxRule.builder().name("x")::build);
        assertThatIllegalArgumentException()
                .isThrownBy(JmxRule.builder().pattern("a").help("x")::build);
        assertThatIllegalArgumentException()
                .isThrownBy(JmxRule.builder().pattern("a").label("x", "y")::build);
        assertThatIllegalArgumentException().isThrownBy(() -> JmxRules.builder().includeObjectNames("no colon"));
        assertThat(sample(5, rule("a)(<", "x$1"))).isEqualTo("x_{} 5.0");
    }

    @Test
    void aRuleWarnsOfItsMissingGroupsBeforeItIsUsed() {
        assertThat(rule("(a)<", "x_$1").label("b", "$2").value("$3").build().warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("$3"),
                        second -> assertThat(second).contains("$2"));
        assertThat(rule("(?<a>a)<", "x_${a}_$10").build().warnings()).isEmpty();
    }

    @Test
    void exclusionWinsAndOneIncludedAttributeHidesAllOthers() throws Exception {
        BeanSelection selection = RuleSets.of(JmxRules.builder()
                        .includeObjectNames("a:*")
                        .excludeObjectNames("a:k=2,*")
                        .includeObjectNameAttributes("a:z=1,k=1", List.of("X", "Y"))
                        .excludeObjectNameAttributes("a:k=1,z=1", List.of("Y")))
                .selection();
        ObjectName listed = new ObjectName("a:k=1,z=1");

        assertThat(List.of(listed, new ObjectName("a:k=2"), new ObjectName("b:k=1")))
                .filteredOn(selection::reads)
                .containsExactly(listed);
        assertThat(List.of("X", "Y", "Z"))
                .filteredOn(name -> selection.reads(listed, name))
                .containsExactly("X");
        assertThat(selection.reads(new ObjectName("a:k=3"), "X")).isFalse();
    }

    @Test
    void theFirstCustomizerThatFitsAddsItsLabels() throws Exception {
        RuleSet rules = RuleSets.of(
                JmxRules.builder()
                        .lowercaseOutputLabelNames(true)
                        .metricCustomizer("a", Map.of("type", "U"), List.of("One"), List.of())
                        .metricCustomizer("a", Map.of("type", "T"), List.of("Two"), List.of())
                        .metricCustomizer("a", Map.of(), List.of("Three"), List.of()),
                JmxRule.builder());
        Series series = (Series) rules.cache(LEAF).apply(1);

        assertThat(rules.customizer(new ObjectName("a:type=T,name=N"))
                        .orElseThrow()
                        .attributesAsLabels())
                .containsExactly("Two");
        assertThat(rules.customizer(new ObjectName("b:type=T"))).isEmpty();
        assertThat(((Series) rules.withLabels(series, Map.of("Two", "2"))).labels())
                .hasToString("{name=\"N\",two=\"2\"}");
        assertThat(rules.withLabels(series, Map.of("Name", "2"))).isInstanceOf(RuleOutcome.Lost.class);
    }

    private static String sample(Object value, JmxRule.Builder... rules) {
        return Leaves.sample(RuleSets.of(rules).cache(LEAF), value);
    }

    private static Series series(JmxRule.Builder rule) {
        return series(JmxRules.builder(), rule);
    }

    private static Series series(JmxRules.Builder options, JmxRule.Builder rule) {
        return (Series) RuleSets.of(options, rule).cache(LEAF).apply(5);
    }
}
