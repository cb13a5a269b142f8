// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.protocol.operation.DeclaredDatasource;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Durations;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Overrides;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.value.schedule.FixedPeriod;
import io.idempotent.internal.value.schedule.Period;

/**
 * Reads a {@link Definition} from the attributes of an annotation, with the configured overrides and defaults.
 *
 * @param overrides looks up the configured value of an attribute
 * @param place names the operation in error messages
 * @param problems collects the errors, in the order in which the attributes are read
 */
public record DefinitionReader(
        Binding binding,
        Function<String, Optional<String>> overrides,
        Settings settings,
        String place,
        List<Problem> problems) {
    private static final int LONGEST_NAME = 200;
    private static final List<String> UNSET_PAYLOAD = List.of("");

    /** An operator can resend the event of a webhook for about a month, for example for 30 days at Stripe. */
    private static final Duration RETENTION_OF_IDS = Duration.ofDays(35);

    private static final Duration RETENTION_OF_REQUESTS = Duration.ofDays(7);

    /**
     * The default of {@code maximumHold}, the time after which the lease of a running call is no longer renewed. For
     * periodic jobs the default is one day instead. If an operation's lease is longer than the default,
     * {@code maximumHold} is as long as the lease.
     */
    private static final Duration MAXIMUM_HOLD = Duration.ofMinutes(10);

    private static final Duration WAIT_LIMIT = Duration.ofSeconds(2);

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration TEN_YEARS = Duration.ofDays(3650);

    private static final String LEASE_IS_LEAST = "; the lease sets the lower bound";
    private static final String LEASE_IS_MOST = "; the lease sets the upper bound";

    Definition read(String name, Optional<DeclaredDatasource> datasource) {
        Durability declaredDurability = readChoice("durability", annotation().durability());
        Durability durability = resolveDurability(declaredDurability, datasource.isPresent());
        Duration fullLease = readDuration("lease", annotation().lease(), settings.lease(), SECOND, DAY, "");
        Optional<Period> period = readPeriod();
        Duration retention = readRetention(period, durability);
        Duration maximumHold = readMaximumHold(fullLease, retention);
        Duration lease = limitDefaultLease(fullLease, maximumHold);
        Duration retryAfter = readRetryAfter();
        WhenSucceeded whenSucceeded = readChoice("whenSucceeded", annotation().whenSucceeded());
        Duration waitLimit = readWaitLimit(fullLease, whenSucceeded);
        checkName(name);
        boolean isDurabilityDeclared = declaredDurability != Durability.AUTO;
        boolean isRetentionDeclared = isJob() || isSet("retention", annotation().retention());
        boolean isPayloadDeclared = !List.of(annotation().payload()).equals(UNSET_PAYLOAD);
        return new Definition(
                name,
                binding.type(),
                readKeyHeader(),
                readChoice("anonymous", annotation().anonymous()),
                List.of(annotation().key()),
                isPayloadDeclared ? List.of(annotation().payload()) : List.of(),
                isPayloadDeclared,
                annotation().includePrincipal(),
                annotation().shared(),
                readWhenInProgress(whenSucceeded, waitLimit),
                asksToWait(),
                whenSucceeded,
                List.copyOf(Arrays.asList(annotation().replayOn())),
                readReplayStatuses(),
                readOnErrorStatus(),
                durability,
                isDurabilityDeclared,
                datasource.flatMap(named -> readDatasource(named, durability)),
                readChoice("recovery", annotation().recovery()),
                readAcknowledgeInDoubt(),
                readChildKeys(annotation().childKeys()),
                new Definition.Timing(lease, maximumHold, retention, waitLimit, retryAfter),
                isRetentionDeclared,
                period,
                binding.isOnMethod(),
                binding.isForRequests());
    }

    private Idempotent annotation() {
        return binding.annotation();
    }

    private boolean isJob() {
        return !annotation().period().isEmpty();
    }

    private Durability resolveDurability(Durability declared, boolean namesDatasource) {
        if (declared != Durability.AUTO || settings.isInMemory()) {
            return declared;
        }
        return namesDatasource || settings.hasDurableStore() ? Durability.DURABLE : Durability.VOLATILE;
    }

    private Duration readRetention(Optional<Period> period, Durability durability) {
        if (period.isPresent()) {
            // A job that follows its schedule uses this time only after its timer's last tick. Its other records expire
            // just before the next tick.
            return period.get().fixed().map(FixedPeriod::spacing).orElse(DAY);
        }
        Duration inDatabase = settings.sqlRetention()
                .orElse(binding.type().isFromArguments() ? RETENTION_OF_IDS : RETENTION_OF_REQUESTS);
        Duration byDefault =
                Definition.isDurable(durability) ? inDatabase : settings.redis().retention();
        return readDuration("retention", annotation().retention(), byDefault, SECOND, TEN_YEARS, "");
    }

    private Duration readMaximumHold(Duration fullLease, Duration retention) {
        Duration usual = isJob() ? DAY : MAXIMUM_HOLD;
        Duration byDefault = Durations.longer(usual, fullLease);
        // A maximumHold between a short retention and the default lease is allowed, and then limits the lease.
        Duration least = limitDefaultLease(fullLease, retention);
        return readDuration("maximumHold", annotation().maximumHold(), byDefault, least, TEN_YEARS, LEASE_IS_LEAST);
    }

    /** Shortens the lease to the limit, unless the operation has chosen its lease or is a job. */
    private Duration limitDefaultLease(Duration fullLease, Duration limit) {
        boolean isFixed = isJob() || isSet("lease", annotation().lease());
        return isFixed ? fullLease : Durations.shorter(fullLease, limit);
    }

    private Duration readRetryAfter() {
        return readDuration("retryAfter", annotation().retryAfter(), SECOND, SECOND, DAY, "");
    }

    private Duration readWaitLimit(Duration fullLease, WhenSucceeded whenSucceeded) {
        Duration usual = waitsByDefault(whenSucceeded) ? settings.waiting().headerLimit() : WAIT_LIMIT;
        Duration byDefault = Durations.shorter(usual, fullLease);
        return readDuration("waitLimit", annotation().waitLimit(), byDefault, Duration.ZERO, fullLease, LEASE_IS_MOST);
    }

    /**
     * A duplicate whose key is in an HTTP header waits for the first call by default. It does not with
     * {@code RUN_AGAIN}, because after the wait it would run the method again.
     */
    private boolean waitsByDefault(WhenSucceeded whenSucceeded) {
        return !settings.waiting().headerLimit().isZero()
                && whenSucceeded != WhenSucceeded.RUN_AGAIN
                && (binding.type() == KeyType.HEADER || binding.type() == KeyType.OPTIONAL_HEADER);
    }

    private WhenInProgress readWhenInProgress(WhenSucceeded whenSucceeded, Duration waitLimit) {
        WhenInProgress declared = readChoice("whenInProgress", annotation().whenInProgress());
        if (declared != WhenInProgress.DEFAULT) {
            return declared;
        }
        if (isJob() && whenSucceeded != WhenSucceeded.REJECT) {
            return WhenInProgress.SKIP;
        }
        return waitsByDefault(whenSucceeded) && !waitLimit.isZero() ? WhenInProgress.WAIT : WhenInProgress.REJECT;
    }

    private Optional<String> readKeyHeader() {
        return Optional.of(annotation().keyHeader()).filter(header -> !header.isEmpty());
    }

    private Set<Integer> readReplayStatuses() {
        return Arrays.stream(annotation().replayStatuses()).boxed().collect(Collectors.toUnmodifiableSet());
    }

    private OnErrorStatus readOnErrorStatus() {
        OnErrorStatus declared = readChoice("onErrorStatus", annotation().onErrorStatus());
        return declared == OnErrorStatus.DEFAULT ? OnErrorStatus.ROLL_BACK : declared;
    }

    private OptionalInt readAcknowledgeInDoubt() {
        int status = annotation().acknowledgeInDoubt();
        return status == 0 ? OptionalInt.empty() : OptionalInt.of(status);
    }

    /** Returns whether the annotation or an override says {@code WAIT}, as opposed to a default. */
    private boolean asksToWait() {
        return readOverride("whenInProgress")
                .map(WhenInProgress.WAIT.name()::equalsIgnoreCase)
                .orElse(annotation().whenInProgress() == WhenInProgress.WAIT);
    }

    private Optional<Period> readPeriod() {
        if (!isJob()) {
            if (readOverride("period").isPresent()) {
                reportProblem(
                        Message.UNDECLARED_PERIOD,
                        "'period' is configured for a method that declares none, and would let its duplicates"
                                + " run; remove the override, or add 'period' to the annotation if the method is a"
                                + " job that runs in every period");
            }
            return Optional.empty();
        }
        if (isSet("retention", annotation().retention())) {
            reportProblem(
                    Message.PERIOD_CONFLICT,
                    "'period' cannot be combined with 'retention', since the record expires when the next run is"
                            + " due; remove 'retention' from a job, or remove 'period' if each key must run only"
                            + " once");
        }
        if (readOverride("period").orElse(annotation().period()).equalsIgnoreCase(Period.OfSchedule.NAME)) {
            return Optional.of(new Period.OfSchedule());
        }
        return Optional.of(new FixedPeriod(readDuration("period", annotation().period(), DAY, SECOND, TEN_YEARS, "")));
    }

    private Optional<String> readDatasource(DeclaredDatasource named, Durability durability) {
        if (named.name().isBlank()) {
            reportProblem(
                    Message.INVALID_DATASOURCE,
                    "the name of its datasource is blank; name the datasource that it writes to");
            return Optional.empty();
        }
        if (durability != Durability.VOLATILE) {
            return Optional.of(named.name().strip());
        }
        if (!named.isOfClass()) {
            reportProblem(
                    Message.INVALID_DATASOURCE,
                    "names a datasource, but a VOLATILE operation stores nothing there; remove 'durability' or the"
                            + " datasource. If it has records in Redis, remove 'durability' only when no retry is"
                            + " pending");
        }
        return Optional.empty();
    }

    private void checkName(String name) {
        if (name.isBlank() || name.length() > LONGEST_NAME) {
            reportProblem(
                    Message.NAME_LENGTH,
                    "the operation's name must have 1 to " + LONGEST_NAME + " characters; set 'name'");
        }
    }

    private List<String> readChildKeys(String... names) {
        if (Arrays.stream(names).anyMatch(String::isBlank)) {
            reportProblem(
                    Message.BLANK_CHILD_KEY,
                    "'childKeys' has a blank name; list the names that the method passes to childKey");
        }
        return List.of(names);
    }

    private <E extends Enum<E>> E readChoice(String member, E declared) {
        Optional<String> override = readOverride(member);
        if (override.isEmpty()) {
            return declared;
        }
        try {
            return Enum.valueOf(declared.getDeclaringClass(), override.get().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            reportProblem(
                    Message.INVALID_OVERRIDE,
                    "the configured '" + member + "' must be one of "
                            + List.of(declared.getDeclaringClass().getEnumConstants()));
            return declared;
        }
    }

    private Duration readDuration(
            String member, String declared, Duration otherwise, Duration least, Duration most, String bound) {
        Duration value =
                parseDuration(member, readOverride(member).orElse(declared)).orElse(otherwise);
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            reportProblem(
                    Message.DURATION_OUT_OF_RANGE,
                    "'" + member + "' is " + Durations.format(value) + ", but must be from "
                            + Durations.range(least, most) + bound);
        }
        return value;
    }

    private Optional<Duration> parseDuration(String member, String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Durations.parse(text));
        } catch (DateTimeParseException wrong) {
            reportProblem(
                    Message.INVALID_DURATION,
                    "'" + member + "' must be a duration such as 500ms, 30s, 5m, 12h, 7d or PT30S"
                            + (member.equals("period") ? ", or \"schedule\"" : ""));
            return Optional.empty();
        }
    }

    private Optional<String> readOverride(String member) {
        return overrides.apply(member).map(String::strip).filter(text -> !text.isEmpty());
    }

    private boolean isSet(String member, String declared) {
        return !readOverride(member).orElse(declared).isEmpty();
    }

    private void reportProblem(Message message, String text) {
        problems.add(new Problem(message, place, text));
    }

    /**
     * Reads the definition of an annotated method.
     *
     * @param config looks up a value in MicroProfile Config, which can override attributes
     * @param problems collects the errors; an attribute that cannot be parsed gets its default
     */
    public static Definition ofMethod(
            Method method,
            Binding found,
            Optional<DeclaredDatasource> datasource,
            Function<String, Optional<String>> config,
            Settings settings,
            List<Problem> problems) {

        Function<String, Optional<String>> overrides = member -> Overrides.prefixes(method, found).stream()
                .flatMap(prefix -> config.apply(prefix + member).stream())
                .findFirst();
        DefinitionReader reader = new DefinitionReader(found, overrides, settings, Problem.place(method), problems);
        return reader.read(nameOf(method, found), datasource);
    }

    /** Returns the operation's name: the declared name, or else the class name and method name joined by {@code #}. */
    public static String nameOf(Method method, Binding found) {
        String declared = found.annotation().name();
        return declared.isEmpty() ? Overrides.owner(method, found).getName() + "#" + method.getName() : declared;
    }

    /**
     * Reads the definition of an operation that was defined with a builder.
     *
     * @param members the declared values, including the name, keyed by the attribute names of {@link Idempotent}
     * @param problems collects the errors; an attribute that cannot be parsed gets its default
     */
    public static Definition ofProgram(
            String place, Map<String, Object> members, Settings settings, List<Problem> problems) {
        Optional<DeclaredDatasource> datasource = Optional.ofNullable((String) members.get(Overrides.DATASOURCE))
                .map(name -> new DeclaredDatasource(name, false));
        DefinitionReader reader = new DefinitionReader(
                Binding.ofProgram(createAnnotation(members)), none -> Optional.empty(), settings, place, problems);
        return reader.read((String) members.getOrDefault("name", ""), datasource);
    }

    /**
     * Creates an instance of the annotation as a dynamic proxy. Attributes that are not in the map have their defaults.
     */
    private static Idempotent createAnnotation(Map<String, Object> members) {
        return (Idempotent) Proxy.newProxyInstance(
                Idempotent.class.getClassLoader(),
                new Class<?>[] {Idempotent.class},
                (annotation, member, none) -> members.getOrDefault(member.getName(), member.getDefaultValue()));
    }
}
