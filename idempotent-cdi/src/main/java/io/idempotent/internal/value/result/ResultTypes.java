// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.io.File;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.file.Path;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import jakarta.json.JsonValue;

import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.support.types.JsonTree;
import io.idempotent.internal.support.types.Kotlin;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.support.types.UnusableValueException;
import io.idempotent.spi.ResultCodec;
import org.jspecify.annotations.Nullable;

/**
 * Checks at deployment whether results of a declared type can be replayed. It builds a sample result with a value in
 * every field, and lets {@link RoundTripCheck} serialize and deserialize it. If no sample can be built, the result of
 * the first call is checked instead.
 *
 * <p>Real results may leave a field null, or never be of one variant of a sealed type. So a problem fails deployment only
 * if the emptiest possible result has one, too. Otherwise the log warns.
 */
@NotThreadSafe
public final class ResultTypes {
    private static final List<Class<?>> ASYNCHRONOUS =
            List.of(CompletionStage.class, Future.class, Flow.Publisher.class);
    private static final List<Class<?>> READ_ONCE = List.of(
            InputStream.class,
            OutputStream.class,
            Reader.class,
            Writer.class,
            BaseStream.class,
            Iterator.class,
            Spliterator.class,
            Enumeration.class);
    private static final List<Class<?>> FILES = List.of(File.class, Path.class);
    /** The names of further asynchronous types. They are listed by name, since their libraries are optional. */
    private static final Set<String> ASYNCHRONOUS_NAMES = Set.of(
            "org.reactivestreams.Publisher",
            "io.smallrye.mutiny.Uni",
            "io.reactivex.rxjava3.core.CompletableSource",
            "io.reactivex.rxjava3.core.MaybeSource",
            "io.reactivex.rxjava3.core.ObservableSource",
            "io.reactivex.rxjava3.core.SingleSource");

    private static final Set<String> READ_ONCE_NAMES = Set.of("jakarta.ws.rs.core.StreamingOutput");

    /**
     * This matches the JDK types that JSON-B can store, apart from collections and the types that have a sample value.
     */
    private static final Pattern STORABLE_OF_JDK =
            Pattern.compile("void|java\\.(?:lang\\.Void|math\\.BigInteger|net\\.UR[IL]|sql\\.(?:Date|Time|Timestamp)"
                    + "|time\\.(?!Clock)\\w+" + "|util\\.(?:Optional\\w*|Date|\\w*Calendar|\\w*TimeZone|Locale))"
                    + "|javax\\.xml\\.datatype\\.XML\\w+");

    /**
     * The maximum number of objects in a sample result that is built for the deployment check. If the application's
     * classes all refer to each other, a complete sample would have millions of objects.
     */
    private static final int MAX_OBJECTS = 100;

    private final Use use;
    private final Optional<ResultCodec> json;

    /** Whether samples have null or zero in every field, instead of a value. */
    private final boolean isEmptiest;

    private final Set<Type> around = new HashSet<>();

    /**
     * The problems that occur only if a result has a value in a certain field. A correct program may avoid that, so
     * these problems only cause a warning.
     */
    private final List<String> doubts = new ArrayList<>();

    private int objects;
    private int trees;

    private ResultTypes(Use use, Optional<ResultCodec> json, boolean isEmptiest) {
        this.isEmptiest = isEmptiest;
        this.json = json;
        this.use = use;
    }

    /** Describes how the results of an operation are stored. */
    public enum Use {
        /** No result is stored, because the operation does not replay results to duplicates. */
        NONE,
        /** The results are HTTP responses, which are stored as the runtime writes them. */
        RESPONSE,
        /** The application's codec stores the results. */
        OTHER,
        /** The library's codec stores the results as JSON. */
        JSON
    }

    /**
     * Returns the reason why results of a declared type cannot be stored and replayed, if there is one.
     *
     * @param declared a method's generic return type
     * @param use how its values are stored
     * @param json the codec of {@link Use#JSON}
     * @param warning receives a problem that does not fail the deployment
     * @return what is wrong and what to do, as the rest of a sentence that begins with "the result type"; empty when
     *     nothing is
     */
    public static Optional<String> problem(
            Type declared, Use use, Optional<ResultCodec> json, Consumer<String> warning) {
        ResultTypes check = new ResultTypes(use, json, false);
        Optional<String> problem = check.findProblem(declared);
        if (problem.isPresent()
                && new ResultTypes(use, json, true).findProblem(declared).isPresent()) {
            return problem.map(text -> check.explain(declared, text));
        }
        problem.or(() -> check.doubts.stream().findFirst())
                .map(text -> check.explain(declared, text))
                .ifPresent(doubt -> warning.accept("the result type may not be storable: " + doubt));
        return Optional.empty();
    }

    private Optional<String> findProblem(Type declared) {
        boolean isOpen = declared instanceof TypeVariable || declared instanceof WildcardType;
        Type type = isOpen ? Object.class : declared;
        try {
            Object sample = createSample(type);
            return sample == null || use != Use.JSON || isSettled()
                    ? Optional.empty()
                    : findProblem(declared, new RoundTripCheck(json.orElseThrow(), type), sample);
        } catch (UnusableValueException unsupportedType) {
            return Optional.ofNullable(unsupportedType.getMessage());
        } catch (RuntimeException | StackOverflowError | LinkageError failure) {
            return describeJsonbFailure(declared, failure);
        }
    }

    private static Optional<String> findProblem(Type declared, RoundTripCheck roundTrip, Object sample) {
        try {
            roundTrip.write(sample);
            return Optional.empty();
        } catch (UnusableValueException mismatch) {
            return Optional.of(describeNotReplayable(declared, String.valueOf(mismatch.getMessage())));
        }
    }

    /**
     * Returns whether the check can stop early, because the sample result has exceeded {@link #MAX_OBJECTS} and there
     * is already a warning to report. JSON-B would take seconds to check the rest of such a large sample.
     */
    private boolean isSettled() {
        return objects > MAX_OBJECTS && !doubts.isEmpty();
    }

    /** Names a protobuf message as the cause of the problem, unless the type would fail with any codec. */
    private String explain(Type declared, String problem) {
        if (use != Use.JSON
                || new ResultTypes(Use.OTHER, json, false).findProblem(declared).isPresent()) {
            return problem;
        }
        return ProtobufResults.explanation(declared)
                .map(why -> declared.getTypeName() + " could not be replayed: " + why)
                .orElse(problem);
    }

    private static String describeNotReplayable(Type declared, String why) {
        return declared.getTypeName() + " could not be replayed: " + why + "; " + RoundTripCheck.REMEDY;
    }

    /**
     * Returns the deployment error for a failure to serialize a sample result, if JSON-B itself has failed. Returns
     * empty if the application's code has thrown, because the made-up sample values may be the cause.
     */
    private static Optional<String> describeJsonbFailure(Type declared, Throwable failure) {
        Throwable root = Problem.rootCause(failure);
        if (root instanceof IllegalAccessException) {
            return Optional.of(declared.getTypeName()
                    + " could not be replayed: JSON-B reads public classes only; make it public, and the classes of"
                    + " what it contains, or provide a ResultCodec");
        }
        return RoundTripCheck.isOfJsonb(failure)
                ? Optional.of(describeNotReplayable(declared, "JSON-B reports \"" + root.getMessage() + '"'))
                : Optional.empty();
    }

    /** Builds a sample result of this type. Returns null if that is impossible, or there is nothing to check. */
    private @Nullable Object createSample(Type type) {
        if (!around.add(type)) {
            return null;
        }
        try {
            if (type instanceof ParameterizedType generic) {
                return createSample((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
            }
            if (type instanceof WildcardType wildcard) {
                return createSample(wildcard.getUpperBounds()[0]);
            }
            if (type instanceof GenericArrayType array) {
                createSample(array.getGenericComponentType());
            }
            return type instanceof Class<?> simple ? createSample(simple, new Type[0]) : null;
        } finally {
            around.remove(type);
        }
    }

    private @Nullable Object createSample(Class<?> type, Type[] arguments) {
        requireValue(type);
        List<@Nullable Object> inside = new ArrayList<>();
        for (Type argument : arguments) {
            inside.add(createSample(argument));
        }
        if (type.isRecord()) {
            return record(type, inside);
        }
        if (type.isArray()) {
            return createArray(type.getComponentType());
        }
        if (use != Use.JSON) {
            return null;
        }
        if (!inside.isEmpty() && !JdkClasses.contains(type)) {
            probe(type);
        }
        return inside.isEmpty() ? createSingle(type) : inside.contains(null) ? null : createContainer(type, inside);
    }

    private void requireValue(Class<?> type) {
        if (is(type, ASYNCHRONOUS, ASYNCHRONOUS_NAMES)) {
            throw new UnusableValueException(type.getTypeName()
                    + " is asynchronous where only a value can be stored: return the value itself, or a CompletionStage"
                    + " or Uni of it, which needs 'recovery' if the operation is durable");
        }
        if (use != Use.JSON && use != Use.OTHER) {
            return;
        }
        if (is(type, FILES, Set.of())) {
            doubts.add(
                    type.getTypeName()
                            + " names a file that another node or a later duplicate may not find: return a String, or the content");
        }
        if (is(type, READ_ONCE, READ_ONCE_NAMES)) {
            throw new UnusableValueException(type.getTypeName()
                    + " can be read only once, so that a duplicate would get nothing: return a"
                    + " value, such as byte[], String, List or a record");
        }
    }

    private static boolean is(Class<?> type, List<Class<?>> families, Set<String> names) {
        return families.stream().anyMatch(family -> family.isAssignableFrom(type))
                || DeclaredTypes.hierarchy(type).stream().anyMatch(each -> names.contains(each.getName()));
    }

    private @Nullable Object createArray(Class<?> of) {
        Object element = createSample(of);
        if (element == null) {
            return null;
        }
        Object array = Array.newInstance(of, 1);
        Array.set(array, 0, element);
        return array;
    }

    private static @Nullable Object createContainer(Class<?> type, List<@Nullable Object> inside) {
        Object first = inside.get(0);
        if (type == Optional.class) {
            return Optional.ofNullable(first);
        }
        if (type == Set.class) {
            return Collections.singleton(first);
        }
        if (type == Map.class) {
            return Collections.singletonMap(first, inside.get(1));
        }
        if (type == Map.Entry.class) {
            return new AbstractMap.SimpleEntry<>(first, inside.get(1));
        }
        return type.isAssignableFrom(List.class) ? Collections.singletonList(first) : null;
    }

    private @Nullable Object createSingle(Class<?> type) {
        Object known = RoundTripCheck.SINGLE_VALUES.get(
                MethodType.methodType(type).wrap().returnType());
        if (known != null || type.isEnum()) {
            return known != null
                    ? known
                    : Arrays.stream(type.getEnumConstants()).findFirst().orElse(null);
        }
        if (JdkClasses.contains(type)) {
            if (!isStorableOfJdk(type)) {
                doubts.add(describeNotReplayable(type, "JSON has no form for it"));
            }
            return null;
        }
        if (JsonTree.of(type).isPresent()) {
            trees++;
            return null;
        }
        if (hasJsonMapping(type)) {
            probe(type);
            return null;
        }
        return createBean(type);
    }

    private static boolean isStorableOfJdk(Class<?> type) {
        return STORABLE_OF_JDK.matcher(type.getName()).matches()
                || OpenTypes.isOpen(type)
                || Iterable.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    /**
     * Checks whether a generic class, or a class with JSON annotations, can be stored. A made-up sample of such a class
     * may be unlike real results, so a problem only causes a warning.
     */
    private void probe(Class<?> type) {
        if (!ResultClasses.isMappedByJsonb(type)) {
            collectDoubts(() -> verify(createBean(type), type));
        } else if (!ResultClasses.hasAdapter(type)) {
            // A JSON-B format annotation may round the made-up values of a sample, which would look like data loss. So
            // check only the types of the fields.
            collectDoubts(() -> {
                Arrays.stream(ResultFields.stateOf(type)).forEach(this::createSample);
                Arrays.stream(type.getConstructors())
                        .filter(each -> each.getParameterCount() == 0)
                        .forEach(this::instantiateAndCheck);
            });
        }
    }

    private void collectDoubts(Runnable check) {
        try {
            check.run();
        } catch (UnusableValueException unusual) {
            doubts.add(String.valueOf(unusual.getMessage()));
        } catch (RuntimeException | StackOverflowError | LinkageError causedBySample) {
            // The made-up values of the sample result may have caused this failure, so report nothing at deployment.
            // The result of the first real call is checked instead.
        }
    }

    private @Nullable Object instantiateAndCheck(Constructor<?> withoutParameters) {
        Object created = instantiate(withoutParameters);
        Optional.ofNullable(created)
                .flatMap(InitializedFields::lostTime)
                .ifPresent(field -> doubts.add(describeNotReplayable(
                        withoutParameters.getDeclaringClass(),
                        "its constructor would set '" + field.getName() + "' anew")));
        return created;
    }

    private static boolean hasJsonMapping(Class<?> type) {
        return JsonValue.class.isAssignableFrom(type)
                || Stream.of(new AnnotatedElement[] {type}, type.getDeclaredConstructors(), type.getDeclaredMethods())
                        .flatMap(Arrays::stream)
                        .anyMatch(RoundTripCheck::hasJsonAnnotation);
    }

    private @Nullable Object record(Class<?> type, List<@Nullable Object> arguments) {
        List<TypeVariable<?>> variables = List.of(type.getTypeParameters());
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            RecordComponent component = components[i];
            int variable = variables.indexOf(components[i].getGenericType());
            values[i] = isEmptiest
                    ? Array.get(Array.newInstance(component.getType(), 1), 0)
                    : variable >= 0 && variable < arguments.size()
                            ? arguments.get(variable)
                            : sampleMember(type, component.getName(), () -> createSample(component.getGenericType()));
        }
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return use == Use.JSON ? instantiate(type.getDeclaredConstructor(types), values) : null;
        } catch (NoSuchMethodException impossible) {
            return null;
        }
    }

    private @Nullable Object createBean(Class<?> type) {
        if (SealedTypes.hasVariants(type) && Modifier.isAbstract(type.getModifiers())) {
            checkVariants(type);
            return null;
        }
        if (Modifier.isAbstract(type.getModifiers())) {
            throw new UnusableValueException(type.getTypeName()
                    + " is abstract, so that JSON-B cannot build it: declare a concrete or sealed type, or annotate it with"
                    + " @JsonbTypeInfo. For a type of another library, provide a ResultCodec"
                    + (Kotlin.hasCompiled(type)
                            ? ". The JVM sees a Kotlin type as sealed only with jvmTarget 17 or later"
                            : ""));
        }
        Constants constants = Constants.of(type);
        if (constants.lacksSingleton()) {
            return null;
        }
        if (constants.isClosed()
                && constants.isComparedByIdentity()
                && !constants.all().isEmpty()) {
            // A made-up instance would be unlike real results, and a singleton's constructor must not run again.
            return constants.all().get(0);
        }
        if (++objects > MAX_OBJECTS) {
            return null;
        }
        try {
            Object bean = instantiateAndCheck(type.getDeclaredConstructor());
            if (bean == null || isEmptiest || fill(bean)) {
                return bean;
            }
            collectDoubts(() -> verify(bean, type));
            return null;
        } catch (NoSuchMethodException none) {
            if (!ResultClasses.isStoredByFields(type)) {
                throw new UnusableValueException(type.getTypeName()
                        + (type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers())
                                ? " is an inner class, so JSON-B cannot build it: make it a record or a static class"
                                : " has no constructor without parameters, so JSON-B cannot build it: add one, or"
                                        + " annotate another one with @JsonbCreator, or provide a ResultCodec"));
            }
            verify(constructFromFields(type), type);
            return null;
        }
    }

    /** Checks each variant of a sealed type. For the emptiest result, one storable variant is enough. */
    private void checkVariants(Class<?> sealed) {
        List<UnusableValueException> problems = new ArrayList<>();
        Collection<Type> variants = SealedTypes.variants(sealed).values();
        for (Type variant : variants) {
            try {
                verify(createSample(variant), sealed);
            } catch (UnusableValueException unstorable) {
                problems.add(unstorable);
            }
        }
        if (!problems.isEmpty() && (!isEmptiest || problems.size() == variants.size())) {
            throw problems.get(0);
        }
    }

    /**
     * Builds a sample of a class whose constructors all have parameters. It returns null if they reject the sample
     * values.
     */
    private @Nullable Object constructFromFields(Class<?> type) {
        Map<Field, @Nullable Object> values = new LinkedHashMap<>();
        for (Field field : ResultFields.stateOf(type)) {
            Object value = Modifier.isTransient(field.getModifiers()) ? null : createSample(field);
            // Leave a field out of the sample result if callers can neither read it nor pass it to a constructor. The
            // constructor may compute that field from the other fields, and a made-up value would contradict it.
            if (value != null && (StoredFields.isShown(field, type) || isParameter(field, type))) {
                values.put(field, value);
            }
        }
        try {
            return ResultClasses.build(type, values);
        } catch (UnusableValueException rejected) {
            return null;
        }
    }

    private static boolean isParameter(Field field, Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors())
                .flatMap(constructor -> Arrays.stream(constructor.getParameters()))
                .anyMatch(parameter -> parameter.getName().equals(field.getName()));
    }

    /**
     * Checks that the sample value of one field or sealed subtype survives serialization. The value is checked on its
     * own, and not as a part of the whole sample result, so that its failure can be judged separately: real results may
     * always have null in its place.
     */
    private void verify(@Nullable Object sample, Class<?> declared) {
        if (sample == null || isSettled()) {
            return;
        }
        try {
            new RoundTripCheck(json.orElseThrow(), declared).write(sample);
        } catch (UnusableValueException mismatch) {
            throw new UnusableValueException(describeNotReplayable(declared, String.valueOf(mismatch.getMessage())));
        } catch (RuntimeException failure) {
            describeJsonbFailure(declared, failure).ifPresent(problem -> {
                throw new UnusableValueException(problem);
            });
        }
    }

    /** Calls the constructor, and returns null if it rejects the sample values. */
    private static @Nullable Object instantiate(Constructor<?> constructor, @Nullable Object... values) {
        try {
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException | RuntimeException rejected) {
            return null;
        }
    }

    private boolean fill(Object bean) {
        boolean isFilled = false;
        Set<String> seen = new HashSet<>();
        for (Field field : ResultFields.state(bean)) {
            // Give no sample value to a field if a subclass declares a field of the same name, because the setters
            // never reach the superclass's field.
            boolean isOpen =
                    seen.add(field.getName()) && (field.getModifiers() & (Modifier.FINAL | Modifier.TRANSIENT)) == 0;
            Object value = isOpen ? createSample(field) : null;
            isFilled |= value != null && isSet(field, bean, value);
        }
        return isFilled;
    }

    /**
     * Builds a sample for a field. An unstorable type only causes a warning, because the field may be null in all
     * results.
     */
    private @Nullable Object createSample(Field field) {
        if (isEmptiest) {
            return null;
        }
        return sampleMember(field.getDeclaringClass(), field.getName(), () -> {
            // A field that holds a JSON tree stays null in the sample result. Serializing the sample therefore cannot
            // reveal that no accessor returns the field, which a replay would lose. So check for the accessor here.
            if (JsonTree.of(field.getType()).isPresent()
                    && !StoredFields.mayBeStored(field, field.getDeclaringClass())) {
                doubts.add(describeNotReplayable(
                        field.getDeclaringClass(), "no accessor returns '" + field.getName() + "'"));
            }
            try {
                return createSample(field.getGenericType());
            } catch (UnusableValueException unusual) {
                doubts.add(String.valueOf(unusual.getMessage()));
                return null;
            }
        });
    }

    /**
     * Builds the sample value for one field or record component. Warnings that the member's type cannot be stored are
     * dropped if the owning class has a JSON-B adapter or excludes the member from JSON, because JSON-B may then never
     * see that type.
     */
    private @Nullable Object sampleMember(Class<?> owner, String name, Supplier<@Nullable Object> sampling) {
        int knownDoubts = doubts.size();
        int knownTrees = trees;
        Object sample = sampling.get();
        if (trees > knownTrees && ResultClasses.isMappedByJsonb(owner)) {
            doubts.add(
                    describeNotReplayable(owner, "its annotations leave it to JSON-B, which cannot store a JSON tree"));
        }
        if (doubts.size() > knownDoubts && (ResultClasses.hasAdapter(owner) || Visibility.isHidden(owner, name))) {
            doubts.subList(knownDoubts, doubts.size()).clear();
        }
        return sample;
    }

    private static boolean isSet(Field field, Object bean, Object value) {
        try {
            field.set(bean, value);
            return true;
        } catch (IllegalAccessException closed) {
            return false;
        }
    }
}
