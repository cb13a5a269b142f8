// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.idempotent.IdempotencyKey;
import io.idempotent.internal.server.ScheduledMethods;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.Kotlin;
import io.idempotent.internal.support.types.UnusableValueException;
import io.idempotent.internal.value.key.KeyTemplate.Argument;
import io.idempotent.internal.value.key.KeyTemplate.Part;
import io.idempotent.internal.value.key.PartOptions.Declared;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the key and payload templates of one method into a {@link KeyTemplate}, and collects all errors in them.
 *
 * <p>A template may mix plain text and expressions, as in <code>order-#{order.number}</code>. The text and each
 * value are hashed separately instead of being joined, so that different values never give the same key. An expression
 * is a parameter name followed by a {@link PropertyPath}, optionally wrapped in {@link PartOptions}. It can also be a
 * quoted string, as in
 * <code>#{'#1'}</code>.
 *
 * <p>Plain text that may have been meant as an expression is rejected. An expression in another language's syntax would
 * otherwise be a constant key, and the second caller would get the result of the first.
 */
public final class KeyCompiler {
    private static final Pattern EXPRESSION = Pattern.compile("#\\{((?:'[^']*'|\"[^\"]*\"|[^'\"{}])*)}");
    private static final Pattern QUOTED = Pattern.compile("'([^']+)'|\"([^\"]+)\"");

    /**
     * Matches the plain text that a key template may contain outside its expressions. Any other character suggests that
     * the user wrote an expression in another language's syntax. So does a colon before a word, as in the JPQL
     * parameter {@code :id}.
     */
    private static final Pattern PLAIN =
            Pattern.compile("(?:[\\p{L}\\p{M}\\p{N} _./|,;=-]|(?<=[\\p{L}\\p{M}\\p{N}}]):|:(?![\\p{L}_]))*");

    /** Matches one punctuation mark or symbol, other than those that placeholders consist of. */
    private static final Pattern SEPARATOR = Pattern.compile(" ?[\\p{P}\\p{S}&&[^{}?]] ?");

    private static final Pattern TIMER = Pattern.compile("jakarta\\.ejb\\.Timeout|.*\\.Schedule[sd]?");

    /**
     * The default key of a periodic job whose annotation declares no key. It is part of stored digests, so it must
     * never change.
     */
    private static final String JOB = "job";

    private static final List<String> JOB_KEY = List.of("#{'" + JOB + "'}");

    private final Method method;
    private final String place;
    private final Map<String, Type> parameters = new LinkedHashMap<>();
    private final boolean hasParameterNames;
    private final ForgottenBraces forgottenBraces;
    private final Advice advice;

    /**
     * The property paths that the key reads. An error message about the payload lists properties to compare, and leaves
     * these out because they are in the key already.
     */
    private final Set<String> keyPaths = new HashSet<>();

    private final List<Problem> problems = new ArrayList<>();

    /**
     * Creates a compiler for one method.
     *
     * @param method the idempotent method
     * @param beanClass the class of the bean, which may bind the type variables of a superclass
     * @param place the name of the method in error messages
     */
    public KeyCompiler(Method method, Class<?> beanClass, String place) {
        this.method = method;
        this.place = place;
        for (Parameter parameter : method.getParameters()) {
            parameters.put(parameter.getName(), DeclaredTypes.resolved(parameter.getParameterizedType(), beanClass));
        }
        hasParameterNames = Arrays.stream(method.getParameters()).allMatch(Parameter::isNamePresent);
        forgottenBraces = new ForgottenBraces(parameters, hasParameterNames);
        advice = new Advice(hasParameterNames ? parameters : Map.of());
    }

    /** Returns the errors and warnings that compilation has found, each with its location and its remedy. */
    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    /**
     * Compiles the templates of the annotation, and the parameters that are annotated with {@code @IdempotencyKey}.
     *
     * @param key the templates of the key; empty if parameters are annotated instead
     * @param payload the templates of the payload
     * @param mayBeConstant whether all calls may have the same key, for example for a job that must not run twice at
     *     once
     * @return the compiled template, which must not be used if there are errors among the {@link #problems()}
     */
    public KeyTemplate compile(List<String> key, List<String> payload, boolean mayBeConstant) {
        List<Argument> marked = compileMarked();

        List<List<Part>> parts =
                key.isEmpty() ? marked.stream().map(List::<Part>of).toList() : compileTexts("key", key);
        if (parts.isEmpty()) {
            reportProblem(Message.INVALID_EXPRESSION, "no key at all: " + remedyForNoKey());
        } else if (!key.isEmpty() && !marked.isEmpty()) {
            reportProblem(
                    Message.INVALID_EXPRESSION,
                    "two keys: remove either key or " + marked.get(0).label());
        } else if (problems.isEmpty() && !mayBeConstant && hasDistinctCalls() && !readsArguments(parts)) {

            reportProblem(
                    Message.CONSTANT_KEY,
                    "the key is the same for every call, so that only the first one would ever run: "
                            + (parameters.isEmpty() ? "" : remedy(true) + ", or ")
                            + (isScheduled() ? periodRemedy() + ", or " : "")
                            + "set whenSucceeded = RUN_AGAIN to prevent only concurrent runs, or includePrincipal ="
                            + " true to let each caller run it once. If it must run only once at all, write payload = {}");
        }
        if (!problems.isEmpty()) {
            advice.onlyKeyPath().ifPresent(keyPaths::add);
        }
        return new KeyTemplate(
                parts,
                compileTexts("payload", payload).stream().flatMap(List::stream).toList());
    }

    /**
     * Compiles the template of a method that takes the key of the current request. The template reads that key from a
     * further argument, which follows those of the method.
     *
     * @param compared the indexes of the parameters that count as a whole, beside the expressions of the payload
     */
    public KeyTemplate compileForHeader(List<String> payload, List<Integer> compared) {
        if (!compileMarked().isEmpty()) {
            reportProblem(
                    Message.EXPRESSION_WITH_REQUEST_KEY,
                    "the key comes from the HTTP request; remove @IdempotencyKey, or remove 'type'");
        }
        Part key = new Argument(
                parameters.size(), PropertyPath.none(), String.class, true, PartOptions.NONE, "of the request");
        List<Part> values = new ArrayList<>();
        compared.forEach(index -> values.add(compileWholeParameter(index)));
        compileTexts("payload", payload).forEach(values::addAll);
        return new KeyTemplate(List.of(List.of(key)), values);
    }

    private Part compileWholeParameter(int index) {
        String label = "parameter " + (index + 1);
        try {
            return compileArgument(index, PropertyPath.none(), PartOptions.NONE, label, false);
        } catch (UnusableValueException wrong) {
            reportProblem(
                    Message.INVALID_EXPRESSION,
                    "the arguments of a retry are compared, but " + label + " " + wrong.getMessage()
                            + "; set 'payload': " + remedy(false));
            return constant("");
        }
    }

    /**
     * Returns the key parts to look up when an operator searches for a record. If the operator gives no key, the result
     * is the default key of a periodic job.
     */
    public static @Nullable Object[] searched(@Nullable Object[] key) {
        return key.length == 0 ? new Object[] {JOB} : key;
    }

    /**
     * Compiles the key and payload like {@link #compile}, for a periodic job, which is a method that sets
     * {@code period}. Such a method need not declare a key, unless it has parameters that could distinguish one job
     * from another.
     */
    public KeyTemplate compileForPeriod(List<String> key, List<String> payload) {
        boolean isOneJob = key.isEmpty()
                && Arrays.stream(method.getParameters())
                        .allMatch(parameter -> SchedulerArguments.isSchedulerArgument(parameter)
                                && !parameter.isAnnotationPresent(IdempotencyKey.class));
        return compile(isOneJob ? JOB_KEY : key, payload, true);
    }

    /**
     * Returns whether the method's calls probably differ from each other, so that one constant key for all of them
     * would be a mistake. That is so if the method has parameters, or if a scheduler calls it repeatedly. Schedulers
     * share no API, so they are recognized by the names of their annotations and types.
     */
    private boolean hasDistinctCalls() {
        return !parameters.isEmpty() || isScheduled();
    }

    private String periodRemedy() {
        return ScheduledMethods.reportsTicksTo(method) && !ScheduledMethods.declaresSeveralTimers(method)
                ? "set period = \"schedule\" to run once per tick of a repeating timer"
                : "set the timer's interval, such as period = \"PT5M\"";
    }

    private boolean isScheduled() {
        boolean hasSchedulerArgument =
                Arrays.stream(method.getParameters()).anyMatch(SchedulerArguments::isSchedulerArgument);
        boolean isRunOfRunnable = Runnable.class.isAssignableFrom(method.getDeclaringClass())
                && method.getName().equals("run");
        return hasSchedulerArgument || isRunOfRunnable || hasTimerAnnotation();
    }

    private boolean hasTimerAnnotation() {
        return Arrays.stream(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getName())
                .anyMatch(TIMER.asMatchPredicate());
    }

    private static boolean readsArguments(List<List<Part>> entries) {
        return entries.stream().flatMap(List::stream).anyMatch(Argument.class::isInstance);
    }

    private void reportProblem(Message message, String text) {
        problems.add(new Problem(message, place, text));
    }

    /** Proposes no values, because a key of amounts or other content would drop the second of two equal payments. */
    private String remedyForNoKey() {
        String naming = hasParameterNames && !parameters.isEmpty()
                ? "Name it in 'key', as in key = \"#{order.id}\", or mark its parameter with @IdempotencyKey"
                : "Mark its parameter with @IdempotencyKey";
        return "the method needs the id of the thing that must happen once, such as an order or an event. " + naming
                + ". Add a parameter if none has that id; equal amounts or other content do not make two calls duplicates."
                + " If a REST request calls the method, set type = KeyType.HEADER instead, which takes the client's key";
    }

    private String remedy(boolean isKey) {
        return remedy("", isKey, PartOptions.NONE);
    }

    /**
     * Returns the advice that an error message gives for fixing a wrong key or payload expression. A listed key
     * expression retains the user's options, such as {@code text(...)}, because it would produce a different key
     * without them.
     *
     * @param path the property path of the wrong expression; empty if the mistake is not inside an expression
     */
    private String remedy(String path, boolean isKey, PartOptions options) {
        if (parameters.isEmpty()) {
            return "the method has no parameters, so add one that identifies the call";
        }
        if (!hasParameterNames) {
            return isKey ? "mark parameters with @IdempotencyKey" : "compile with -parameters, and write #{...}";
        }
        return isKey ? advice.forKey(path, options) : advice.forPayload(keyPaths);
    }

    private List<Argument> compileMarked() {
        List<Argument> marked = new ArrayList<>();
        Parameter[] all = method.getParameters();
        for (int i = 0; i < all.length; i++) {
            IdempotencyKey mark = all[i].getAnnotation(IdempotencyKey.class);
            if (mark != null) {
                String name = all[i].isNamePresent() ? all[i].getName() : "parameter " + (i + 1);
                PartOptions options = new PartOptions(mark.text(), mark.optional(), mark.anyLength(), false);
                if (mark.value().length == 0) {
                    marked.add(compileMarked(i, null, options, "@IdempotencyKey " + name));
                }
                for (String path : mark.value()) {
                    Declared declared = options.parse(path);
                    marked.add(compileMarked(
                            i, declared.path(), declared.options(), "@IdempotencyKey(\"" + path + "\") " + name));
                }
            }
        }
        return marked;
    }

    private Argument compileMarked(int index, @Nullable String text, PartOptions options, String label) {
        Type type = List.copyOf(parameters.values()).get(index);
        try {
            return compileArgument(
                    index,
                    text == null
                            ? PropertyPath.none()
                            : PropertyPath.parse(text).withJmsProperty(type, text),
                    options,
                    label,
                    true);
        } catch (UnusableValueException wrong) {
            reportProblem(
                    Message.INVALID_EXPRESSION,
                    label + " " + wrong.getMessage()
                            + "; list all the properties that together identify a call in @IdempotencyKey({...})");
            return new Argument(index, PropertyPath.none(), type, true, options, label);
        }
    }

    /**
     * Creates the key or payload part that reads a property path from a parameter. Throws
     * {@link UnusableValueException} if the declared types show that no call could supply a usable value.
     */
    private Argument compileArgument(int index, PropertyPath path, PartOptions options, String label, boolean isKey) {
        Type type = path.follow(List.copyOf(parameters.values()).get(index));
        (options.isContent() ? ContentFields.problem(type) : SupportedTypes.problem(type, isKey)).ifPresent(problem -> {
            throw new UnusableValueException(problem);
        });
        if (options.isText() && DeclaredTypes.raw(ValueObjects.unwrapType(type)) == byte[].class) {
            throw new UnusableValueException(CanonicalValue.NO_TEXT);
        }
        if (isKey) {
            keyPaths.add(path.steps().stream()
                    .map(step -> step instanceof Integer ? "[" + step + "]" : "." + step)
                    .collect(Collectors.joining("", method.getParameters()[index].getName(), "")));
        }
        return new Argument(index, path, type, isKey, options, label);
    }

    private List<List<Part>> compileTexts(String member, List<String> texts) {
        List<String> read = texts.stream()
                .flatMap(text -> EXPRESSION.matcher(text).results())
                .flatMap(expression -> wordsOfPath(expression.group(1)).stream())
                .toList();
        return texts.stream().map(text -> compileParts(member, text, read)).toList();
    }

    private static List<String> wordsOfPath(String expression) {
        Declared declared = PartOptions.NONE.parse(expression.strip());
        return ForgottenBraces.words(declared.path());
    }

    private List<Part> compileParts(String member, String text, List<String> read) {
        String place = member + " \"" + text + "\" ";
        boolean isKey = member.equals("key");
        if (text.isBlank()) {
            reportProblem(Message.INVALID_EXPRESSION, place + "is blank: remove it, or " + remedy(isKey));
            return List.of();
        }
        List<Part> parts = new ArrayList<>();
        Matcher expression = EXPRESSION.matcher(text);
        int position = 0;
        while (expression.find()) {
            compilePlainText(place, text, position, expression.start(), read, isKey)
                    .ifPresent(parts::add);
            parts.add(compileExpression(place, text, expression, isKey));
            position = expression.end();
        }
        compilePlainText(place, text, position, text.length(), read, isKey).ifPresent(parts::add);
        if (!isKey && !readsArguments(List.of(parts)) && problems.isEmpty()) {
            reportProblem(
                    Message.PLAIN_TEXT_EXPRESSION,
                    place + "is the same for every call, so that it compares nothing: " + remedy(false));
        }
        return List.copyOf(parts);
    }

    private Part compileExpression(String place, String text, Matcher expression, boolean isKey) {
        String content = expression.group(1).strip();
        Matcher quoted = QUOTED.matcher(content);
        if (quoted.matches()) {
            return constant(content.substring(1, content.length() - 1));
        }
        if (!hasParameterNames) {
            reportMissingParameterNames();
            return constant("");
        }
        Declared declared = PartOptions.NONE.parse(content);
        boolean hasOptions = !declared.options().equals(PartOptions.NONE);
        if (hasOptions && !isKey) {
            reportProblem(Message.INVALID_EXPRESSION, place + "has an option that only a key takes; " + remedy(false));
            return constant("");
        }
        try {
            PropertyPath path = PropertyPath.parse(declared.path());
            int index = List.copyOf(parameters.keySet()).indexOf(path.steps().get(0));
            if (index < 0) {
                throw new UnusableValueException("names '" + path.steps().get(0) + "', which is not a parameter");
            }
            Type type = List.copyOf(parameters.values()).get(index);
            Argument argument = compileArgument(
                    index,
                    path.withoutFirst().withJmsProperty(type, declared.path()),
                    declared.options(),
                    expression.group(),
                    isKey);
            if (isKey
                    && !SupportedTypes.isScalar(argument.type())
                    && Properties.of(DeclaredTypes.raw(argument.type())).components().stream()
                            .anyMatch(name -> text.startsWith("." + name, expression.end()))) {
                throw new UnusableValueException("names a component outside the braces");
            }
            return argument;
        } catch (UnusableValueException wrong) {
            // The options belong to one expression of a longer template. The message then names that expression, so
            // that the user does not replace the whole template.
            String remedy =
                    (hasOptions && !text.equals(expression.group()) ? "in place of " + expression.group() + ", " : "")
                            + remedy(declared.path(), isKey, declared.options());
            reportProblem(
                    Message.INVALID_EXPRESSION,
                    place
                            + wrong.getMessage()
                            + (CanonicalValue.NO_TEXT.equals(wrong.getMessage()) ? "" : "; " + remedy));
            return constant("");
        }
    }

    private static Part constant(String text) {
        return new KeyTemplate.Constant(CanonicalValue.text(text));
    }

    /**
     * Reports that the class was compiled without parameter names. The problem names the class instead of the method,
     * so that it is reported once per class.
     */
    private void reportMissingParameterNames() {
        Problem problem = new Problem(
                Message.NO_PARAMETER_NAMES,
                method.getDeclaringClass().getName(),
                "the class was compiled without parameter names, which #{...} needs: "
                        + (Kotlin.hasCompiled(method.getDeclaringClass())
                                ? "compile it with -java-parameters (kotlin-maven-plugin:"
                                        + " <javaParameters>true</javaParameters>; Gradle: compilerOptions.javaParameters)"
                                : "compile it with -parameters"
                                        + " (Maven: <maven.compiler.parameters>true</maven.compiler.parameters>, then mvn clean."
                                        + " Maven 3.8's default maven-compiler-plugin ignores that property, so also"
                                        + " declare that plugin with a current version, such as 3.15.0)")
                        + ", or mark parameters with @IdempotencyKey");
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }

    private Optional<Part> compilePlainText(
            String place, String text, int start, int end, List<String> read, boolean isKey) {
        String plain = text.substring(start, end);
        if (plain.isEmpty()) {
            return Optional.empty();
        }
        boolean isAlone = plain.length() == text.length();
        // Punctuation between two expressions, as in "#{user}@#{host}", is a separator.
        boolean isSeparator =
                start > 0 && end < text.length() && SEPARATOR.matcher(plain).matches();
        boolean hasPlainSyntax = isSeparator
                || PLAIN.matcher(text)
                        .region(start, end)
                        .useTransparentBounds(true)
                        .matches();
        if (!hasPlainSyntax || forgottenBraces.seemsToNameValue(plain, isAlone, read)) {
            char quote = plain.indexOf('\'') < 0 ? '\'' : '"';
            reportProblem(
                    Message.PLAIN_TEXT_EXPRESSION,
                    place + "takes \"" + plain + "\" for plain text, the same for every call: " + remedy(isKey)
                            + (plain.indexOf(quote) < 0
                                    ? ", or #{" + quote + plain + quote + "} where that text is meant"
                                    : ""));
        }
        return Optional.of(constant(plain));
    }
}
