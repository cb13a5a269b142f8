// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.IOException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import jakarta.ejb.Schedule;

import io.idempotent.IdempotencyKey;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.testing.Jars;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.internal.value.key.Keys.readKey;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests which key expressions fail deployment, and that each message lists the values that the method offers. */
class KeyCompilerTest {
    private static final String CANDIDATES =
            "name the id of the thing that must happen once, with all its parts and without amounts or other content; the arguments have #{order.amount}, #{order.customer},"
                    + " #{order.number} and those nested in the arguments";

    private static final String IDS =
            "name the id of the thing that must happen once, with all its parts and without amounts or other content; the arguments have #{channel}, #{notifyId}";

    record Customer(String name, boolean active) {}

    record Order(String number, BigDecimal amount, Customer customer, List<Customer> copies, Set<String> marks) {}

    record Page<T>(List<T> items, Optional<T> first) {}

    /** Neither a string nor a record. */
    static final class Session {}

    abstract static class Base<T> {
        @SuppressWarnings("unused") // Key expressions refer to the parameters.
        public void generic(T item, Page<T> page) {}
    }

    @SuppressWarnings("unused")
    abstract static class Desk extends Base<Order> {
        abstract void one(Order order);

        abstract void notification(String channel, String notifyId);

        abstract void labelled(String id, Order order);

        abstract void open(Object any, Map<String, Customer> customers, Map<Integer, String> numbers);

        abstract void marked(@IdempotencyKey String channel, String other);

        abstract void markedWhole(@IdempotencyKey Order order);

        abstract void session(Session session);

        abstract void batch(List<Long> articles, java.sql.Date day);

        abstract void nothing();

        @Schedule(hour = "2")
        abstract void nightly();
    }

    private static List<Problem> problems(
            String method, List<String> key, List<String> payload, boolean mayBeConstant) {
        Method compiled = Stream.concat(
                        Stream.of(Desk.class.getDeclaredMethods()), Stream.of(Base.class.getDeclaredMethods()))
                .filter(candidate -> candidate.getName().equals(method))
                .findFirst()
                .orElseThrow();
        KeyCompiler compiler = new KeyCompiler(compiled, Desk.class, method);
        compiler.compile(key, payload, mayBeConstant);
        return compiler.problems();
    }

    private static List<String> texts(String method, String... key) {
        return problems(method, List.of(key), List.of(), false).stream()
                .map(Problem::text)
                .toList();
    }

    private static void assertRejected(List<Problem> problems, String text, String advice) {
        assertThat(problems)
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(problem.text()).contains('"' + text + '"', advice));
    }

    /** Users write these expressions if they know the syntax of another library, or if they guess. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                // Spring, ShedLock
                "#order.number",
                "#{#order.number}",
                "#order?.number",
                "#order.getNumber()",
                "#order['number']",
                "#root.args[0].number",
                "#args[0].number",
                "#a0.number",
                "#p0.number",
                "'order-' + #order.number",
                "T(java.util.Objects).hash(#order.number)",
                "#{T(String).valueOf(order.number)}",
                "#!order.number",
                "#arguments[0].number",
                "#number",
                "#oder.number",
                "@order.number",
                // Templates of paths, messages and texts
                "{order.number}",
                "{number}",
                "/orders/{number}",
                "{number: [0-9]+}",
                "{{order.number}}",
                "<order.number>",
                "<%= order.number %>",
                "[order.number]",
                "[[${order.number}]]",
                "{% order.number %}",
                "{=order.number}",
                "{#order.number}",
                "%(number)s",
                "{order.nubmer}",
                "order-{number}",
                // MicroProfile Config, JSF, JSP, Thymeleaf, OGNL, shells
                "${order.number}",
                "${number}",
                "@{order.number}",
                "*{order.number}",
                "%{order.number}",
                "$(order.number)",
                "%number%",
                // JPQL, JDBC
                ":number",
                ":order.number",
                "/orders/:number",
                "@number",
                // Kotlin, Groovy, JavaScript
                "$order.number",
                "$number",
                "${order?.number}",
                "${it.number}",
                "it.number",
                "\\(order.number)",
                "order!!.number",
                "o -> o.number",
                "`order.number`",
                // JSON paths and pointers
                "$.order.number",
                "$.number",
                "/order/number",
                "/number",
                // Java
                "order.number",
                "order.number()",
                "order.getNumber()",
                "Order::getNumber",
                "order->number",
                "this.order.number",
                "number",
                "getNumber",
                "getNumber()",
                "orderNumber",
                "OrderNumber",
                "order_number",
                "ORDER_NUMBER",
                "order-number",
                "order:number",
                "order number",
                "oder.number",
                "nubmer",
                "numbr",
                "nummber",
                "String.valueOf(order.number)",
                "order[\"number\"]",
                "args[0].number",
                "arg0.number",
                "p0.number",
                "\"order.number\"",
                "'order.number'",
                "(order.number)",
                // Almost right
                "#{order.number",
                "#order.number}",
                "#(order.number)",
                "#[order.number]",
                "# {order.number}",
                "##{order.number}",
                "#{order.number}}",
                "#{{order.number}}",
                "\\#{order.number}",
                "$#{order.number}",
                "#{order . number}",
                "#{order. number}",
                "#{.order.number}",
                "#{order..number}",
                "#{order.number.}",
                "#{order.getNumber}",
                "#{order.getNumber()}",
                "#{order.number()}",
                "#{order?.number}",
                "#{order->number}",
                "#{order::number}",
                "#{order_number}",
                "#{orderNumber}",
                "#{order[number]}",
                "#{order['nubmer']}",
                "#{#{order.number}}",
                "#{${order.number}}",
                "#{order.number ?: 'x'}",
                "#{order.get('number')}",
                "#{param.order.number}",
                "#{order#number}",
                "#{order/number}",
                "#{order.'number'}",
                "#{order.Number}",
                "#{order.NUMBER}",
                "#{Order.number}",
                "#{ORDER.number}",
                "#{order.nubmer}",
                "#{oder.number}",
                "#{number}",
                "#{this.order.number}",
                "#{args[0].number}",
                "#{arg0.number}",
                "#{a0.number}",
                "#{order.number + 1}",
                "#{order.number += 'x'}",
                "#{empty order.number}",
                "#{not order.number}",
                "#{order.number; 1}",
                "#{order -> order.number}",
                "#{fn:trim(order.number)}",
                // Keyboards and text processors
                "\uff03{order.number}",
                "#\uff5border.number\uff5d",
                "\uff03order.number",
                "\uff5border.number\uff5d",
                "#{order\uff0enumber}",
                "#{\uff4f\uff52\uff44\uff45\uff52.number}",
                "\uff4f\uff52\uff44\uff45\uff52.number",
                "\u201corder.number\u201d",
                "\u2018number\u2019",
                "\u3010number\u3011",
                "#{order\u3002number}",
                "num\u00adber",
                "numb\u0435r",
                "\u043erder.number",
                "#{order\u00a0.number}",
                "#{order.\u200bnumber}",
                "\ufeff#{order.number}",
                "#{order['number\u2019]}",
            })
    void wrongSpelling_isRejected_andTheValuesAreListed(String text) {
        assertRejected(problems("one", List.of(text), List.of(), false), text, CANDIDATES);
        assertRejected(problems("one", List.of(text), List.of(), true), text, CANDIDATES);
        assertRejected(problems("one", List.of("#{order.amount}", text), List.of(), false), text, CANDIDATES);
        assertRejected(problems("one", List.of("#{order.amount}"), List.of(text), false), text, "write \"#{order}\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#p0",
                "#methodParameters[0]",
                "#{#root.args[0]}",
                "{order}",
                "{0}",
                "{}",
                "%s",
                "%1$s",
                "order-%s",
                "?1",
                "?",
                "$args[0]",
                "$0",
                "order",
                "Order",
                "args[0]",
                "arg0",
                "a0",
                "args0",
                "argument0",
                "parameter0",
                "#{oder}",
                "#{order}",
                "#{p0}",
                "#{}",
                "#{ }",
                "#{''}",
                "id = :number",
                "id=:number",
                "#{order.number.value}"
            })
    void textThatNamesNoCertainProperty_isRejected_andNoneIsPicked(String text) {
        assertThat(problems("one", List.of(text), List.of(), true))
                .isNotEmpty()
                .allSatisfy(problem ->
                        assertThat(problem.text()).contains(CANDIDATES).doesNotContain("write"));
        if (!text.equals("#{order}")) {
            assertRejected(
                    problems("one", List.of("#{order.number}"), List.of(text), false), text, "write \"#{order}\"");
        }
    }

    @Test
    void componentOutsideTheBraces_isRejected() {
        assertRejected(problems("one", List.of("#{order}.number"), List.of(), false), "#{order}.number", CANDIDATES);
        assertRejected(
                problems("one", List.of("#{order.customer}.name"), List.of(), false),
                "#{order.customer}.name",
                CANDIDATES);
    }

    /**
     * One of the two key parts is not a valid expression. If it counted as a constant, different notifications would
     * share a key.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "#{channel}-notifyId",
                "#{channel}:notifyId",
                "#{channel}/notify_id",
                "#{channel}/:notifyId",
                "#{channel}#notifyId",
                "#{channel}{notifyId}",
                "#{channel}-#{notifyID}",
                "#{channel}|arg1",
                "channel-#{notifyId}",
                "channel.notifyId",
                "channel:notifyId",
                "#channel + notifyId",
            })
    void halfOfAnExpression_isRejected(String text) {
        assertRejected(problems("notification", List.of(text), List.of(), true), text, IDS);
        assertRejected(
                problems("notification", List.of("#{channel}"), List.of(text), true), text, "write \"#{notifyId}\"");
    }

    @Test
    void forgottenPart_isRejected() {
        for (String forgotten : List.of("notifyId", "notify-id", "NotifyId", "notify id", "#notifyId", "arg1")) {
            assertRejected(problems("notification", List.of("#{channel}", forgotten), List.of(), true), forgotten, IDS);
        }
    }

    @Test
    void message_namesTheLiteral_andHowToQuoteIt() {
        assertThat(texts("notification", "#{channel}-notifyId"))
                .containsExactly(
                        "key \"#{channel}-notifyId\" takes \"-notifyId\" for plain text, the same for every call:" + " "
                                + IDS + ", or #{'-notifyId'} where that text is meant");
        assertThat(texts("notification", "#{channel}#{'-notifyId'}")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nightly",
                "nightly-close",
                "orders",
                "numbers",
                "shop/close:v2, all = 1; _x.y|z",
                "\u65e5\u7ed3",
                "#{'#1 (nightly)'}",
                "#{\"it's 100%\"}",
                "order-#{order.number}",
                "#{order.number}@#{order.amount}",
                "#{order.number} + #{order.amount}",
                "#{order.number}-order:#{order.amount}",
                "#{order['number']}",
                "#{ order.copies[0].name }",
            })
    void labelsAndPaths_deploy(String text) {
        assertThat(problems("one", List.of(text), List.of(), true)).isEmpty();
        assertThat(problems("labelled", List.of("order-#{id}", text), List.of(), true))
                .isEmpty();
    }

    @Test
    void constantKey_deploysOnlyIfIntended() throws NoSuchMethodException {
        assertThat(problems("one", List.of("nightly"), List.of(), false))
                .containsExactly(
                        new Problem(
                                Message.CONSTANT_KEY,
                                "one",
                                "the key is the same for every call, so that only the first one would ever run: "
                                        + CANDIDATES
                                        + ", or set whenSucceeded = RUN_AGAIN to prevent only concurrent"
                                        + " runs, or includePrincipal = true to let each caller run it once. If it must run only once at all, write payload = {}"));
        assertThat(texts("one", "#{'order'}", "nightly"))
                .singleElement()
                .asString()
                .contains("the same");
        assertThat(problems("one", List.of("nightly"), List.of(), true)).isEmpty();
        assertThat(texts("nothing", "nightly")).isEmpty();
        assertThat(texts("nightly", "nightly"))
                .singleElement()
                .asString()
                .contains(
                        "only the first one would ever run: set period = \"schedule\"",
                        "set whenSucceeded = RUN_AGAIN");
        assertThat(problems("nightly", List.of("nightly"), List.of(), true)).isEmpty();
        KeyCompiler job = new KeyCompiler(Runnable.class.getMethod("run"), Runnable.class, "job");
        job.compile(List.of("nightly"), List.of(), false);
        assertThat(job.problems()).extracting(Problem::id).containsExactly("160");
    }

    /** An expression can read only the method's arguments, and not, for example, the fields of a resource. */
    @Test
    void expressionOfAnotherLanguage_isRejectedAlsoWithoutParameters() {
        for (String text : List.of("{id}", "#root.method.name", "${job.name}", ":id", "#{id}")) {
            assertThat(texts("nothing", text))
                    .singleElement()
                    .asString()
                    .contains("the method has no parameters, so add one" + " that identifies the call");
        }
    }

    @Test
    void payloadWithoutAnExpression_comparesNothing() {
        assertThat(problems("one", List.of("#{order.number}"), List.of("sum"), false))
                .containsExactly(new Problem(
                        Message.PLAIN_TEXT_EXPRESSION,
                        "one",
                        "payload \"sum\" is the same for every call, so that it compares nothing: write \"#{order}\""));
    }

    @Test
    void invalidPath_isDetectedFromDeclaredTypes() {
        assertThat(texts("one", "#{order.customer.nmae}"))
                .containsExactly("key \"#{order.customer.nmae}\" names 'nmae', but " + Customer.class.getName()
                        + " has active, name; " + CANDIDATES);
        assertThat(texts("one", "#{order.copies[0].nam}"))
                .singleElement()
                .asString()
                .contains("names 'nam'");
        assertThat(texts("one", "#{order.customer[0]}"))
                .singleElement()
                .asString()
                .contains("neither a list");
        assertThat(texts("generic", "#{item.numbr}")).singleElement().asString().contains("#{item.number}");
        assertThat(texts("generic", "#{page.items[0].numbr}"))
                .singleElement()
                .asString()
                .contains("'numbr'");
        assertThat(texts("generic", "#{page.first.numbr}"))
                .singleElement()
                .asString()
                .contains("'numbr'");
        assertThat(texts("generic", "#{page.first.number}", "#{item.number}", "#{page.items[1].number}"))
                .isEmpty();
        assertThat(texts("open", "#{any.what.ever[3]}", "#{customers.li.name}", "#{customers['a b'].name}"))
                .isEmpty();
        assertThat(texts("open", "#{customers.li.nam}"))
                .singleElement()
                .asString()
                .contains("'nam'");
        assertThat(texts("open", "#{numbers.one}")).singleElement().asString().contains("java.lang.Integer");
    }

    @Test
    void unsupportedType_isDetected() {
        assertThat(texts("one", "#{order.copies}")).singleElement().asString().contains("no canonical form");
        assertThat(texts("session", "#{session}")).singleElement().asString().contains("no canonical form");
        assertThat(texts("markedWhole"))
                .containsExactly("@IdempotencyKey order is a " + Order.class.getName()
                        + ", which has no canonical form: name the properties that identify it; list all the"
                        + " properties that together identify a call in @IdempotencyKey({...})");
        assertThat(problems("one", List.of("#{order.number}"), List.of("#{order.customer}", "#{order.copies}"), false))
                .isEmpty();
        assertThat(problems("one", List.of("#{order.number}"), List.of("#{order}"), false))
                .isEmpty();
        assertThat(problems("batch", List.of("#{articles[0]}"), List.of("#{day}"), false))
                .singleElement()
                .asString()
                .contains("java.sql.Date, which has no canonical form");
    }

    @Test
    void noUsableProperty_advisesAnotherParameter() {
        for (String text : List.of("#{articles}", "#{day}", "batch-#{articles}")) {
            assertThat(texts("batch", text))
                    .singleElement()
                    .asString()
                    .contains("let the method take a string or a number that identifies it")
                    .doesNotContain("write");
        }
    }

    @Test
    void mapWithNumberKeys_isAPayload() {
        assertThat(problems("open", List.of("#{any}"), List.of("#{numbers}"), false))
                .isEmpty();
    }

    @Test
    void noKeyAtAll_andTwoKeys_areProblems() {
        assertThat(texts("one"))
                .singleElement()
                .asString()
                .contains("the id of the thing that must happen once", "type = KeyType.HEADER")
                .doesNotContain("#{order.number}");
        assertThat(texts("marked", "#{other}"))
                .containsExactly("two keys: remove either key or @IdempotencyKey channel");
        assertThat(texts("marked")).isEmpty();
        assertThat(texts("one", " ")).singleElement().asString().contains("is blank");
    }

    @Test
    void allProblems_areReportedAtOnce() {
        assertThat(problems("marked", List.of("#{x}", "#{"), List.of("${y}", "#{z.}"), false))
                .hasSize(5);
    }

    @Test
    void classWithoutParameterNames_isReportedOnce_andWorksByMarks(@TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        Class<?> nameless = compiledWithoutNames(folder);
        Method named = nameless.getDeclaredMethod("named", String.class, int.class);
        Method marked = nameless.getDeclaredMethod("marked", String.class);

        KeyCompiler compiler = new KeyCompiler(named, nameless, "here");
        compiler.compile(List.of("#{number}", "#{arg0}"), List.of("#{amount}"), false);
        assertThat(compiler.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.id()).isEqualTo("162");
            assertThat(problem.place()).isEqualTo("Nameless");
            assertThat(problem.text()).contains("-parameters", "@IdempotencyKey");
        });
        KeyCompiler foreign = new KeyCompiler(named, nameless, "here");
        foreign.compile(List.of("#number"), List.of(), true);
        assertThat(foreign.problems()).singleElement().asString().contains("@IdempotencyKey");
        assertThat(readKey(
                                new KeyCompiler(marked, nameless, "here").compile(List.of(), List.of(), false),
                                new Object[] {"4711"})
                        .text())
                .isEqualTo("4711");
    }

    private static Class<?> compiledWithoutNames(Path folder) throws IOException, ReflectiveOperationException {
        Path source = folder.resolve("Nameless.java");
        Files.writeString(
                source,
                "public interface Nameless { void named(String number, int amount);"
                        + " void marked(@io.idempotent.IdempotencyKey String number); }");
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-classpath",
                        Jars.jarOf(IdempotencyKey.class).toString(),
                        "-d",
                        folder.toString(),
                        source.toString());
        assertThat(result).isZero();
        // The loader stays open, because the class is used after this method returns.
        URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, KeyCompilerTest.class.getClassLoader());
        return loader.loadClass("Nameless");
    }
}
