// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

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

import io.idempotent.AnonymousAccess;
import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.support.settings.DeprecatedSettings;
import io.idempotent.internal.support.settings.Durations;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Overrides;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.timer.FixedPeriod;
import io.idempotent.internal.support.timer.Period;
import io.idempotent.spi.Binding;

/**
 * The effective attributes of {@link Idempotent} for one operation, with configuration overrides and defaults applied.
 * An operation that is defined with a builder has the same attributes.
 *
 * <p>{@link Reader#definition} computes the components, and other classes read them through {@link Operation}. The
 * annotation gets no further attributes, because they would break programs that implement it. So a new option comes
 * from a setting or from a separate annotation, as {@code datasource} does.
 *
 * @param keyHeader the header that carries the key; empty to use the header from the settings
 * @param waitsInTransaction whether the application itself has chosen {@link WhenInProgress#WAIT}. The default wait of a
 *     header key does not apply inside a transaction
 * @param onErrorStatus what a returned error status does to the transaction; it is {@link OnErrorStatus#DEFAULT} only
 *     if neither the operation nor the settings specify a value
 * @param durability how records are stored; {@link Durability#AUTO} is replaced by a concrete value unless the records
 *     are stored in memory
 * @param isDurabilityDeclared whether the application has chosen the durability, instead of leaving it to the library
 * @param datasource the datasource that the operation names; empty if it names none, or is volatile
 * @param acknowledgeInDoubt the HTTP status that a retry gets while nobody knows whether the first call took effect;
 *     empty if the retry is rejected
 * @param retention how long a record is retained; with a period, this time counts from the start of a run
 * @param isRetentionDeclared whether the application has chosen the retention for this operation
 * @param isOnMethod whether the method itself is annotated, not only its class
 */
public record Definition(
        String name,
        KeyType type,
        Optional<String> keyHeader,
        AnonymousAccess anonymous,
        List<String> key,
        List<String> payload,
        boolean includePrincipal,
        WhenInProgress whenInProgress,
        boolean waitsInTransaction,
        Duration waitLimit,
        Duration retryAfter,
        WhenSucceeded whenSucceeded,
        List<Class<? extends Exception>> replayOn,
        Set<Integer> replayStatuses,
        OnErrorStatus onErrorStatus,
        Durability durability,
        boolean isDurabilityDeclared,
        Optional<String> datasource,
        Recovery recovery,
        OptionalInt acknowledgeInDoubt,
        List<String> childKeys,
        boolean rejectsReusedChildKeys,
        Duration lease,
        Duration maximumHold,
        Duration retention,
        boolean isRetentionDeclared,
        Optional<Period> period,
        boolean isOnMethod) {

    private static final int LONGEST_NAME = 200;

    /**
     * The default of {@code maximumHold}, the time after which the lease of a running call is no longer renewed. For
     * periodic jobs the default is one day instead. If an operation's lease is longer than the default,
     * {@code maximumHold} is as long as the lease.
     */
    private static final Duration MAXIMUM_HOLD = Duration.ofMinutes(10);

    private static final Duration WAIT_LIMIT = Duration.ofSeconds(2);

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration SHORT_RETENTION = Duration.ofMinutes(5);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration TEN_YEARS = Duration.ofDays(3650);

    private static final String LEASE_IS_LEAST = "; the lease sets the lower bound";
    private static final String LEASE_IS_MOST = "; the lease sets the upper bound";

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
        return new Reader(Problem.place(method), overrides, problems)
                .definition(found.annotation(), nameOf(method, found), found.isOnMethod(), datasource, settings);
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
        return new Reader(place, none -> Optional.empty(), problems)
                .definition(
                        createAnnotation(members),
                        (String) members.getOrDefault("name", ""),
                        true,
                        datasource,
                        settings);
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

    /** Returns whether the operation's records are stored in the database, or in the custom store. */
    public boolean isDurable() {
        return isDurable(durability);
    }

    private static boolean isDurable(Durability durability) {
        return durability == Durability.DURABLE || durability == Durability.CLAIMED;
    }

    /** Returns whether each key runs once per period, instead of only once. */
    public boolean hasPeriod() {
        return period.isPresent();
    }

    /** Returns whether the retention could run out between the end of the method and the end of its commit. */
    public boolean hasShortRetention() {
        return !hasPeriod() && whenSucceeded != WhenSucceeded.RUN_AGAIN && retention.compareTo(SHORT_RETENTION) < 0;
    }

    /** Returns whether a slow commit can let a record expire while duplicates wait for it. */
    public boolean mayExpireDuringWait() {
        return whenInProgress == WhenInProgress.WAIT && hasShortRetention();
    }

    /** Returns whether the operation is a job with {@code period = "schedule"}, which runs once per tick of its timer. */
    public boolean followsSchedule() {
        return period.filter(Period.OfSchedule.class::isInstance).isPresent();
    }

    /** Returns whether the key comes from an HTTP request instead of the method's arguments. */
    public boolean isForRequests() {
        return !type.isFromArguments();
    }

    /** Reads the attributes of the annotation, applies the configured overrides, and collects the errors. */
    private record Reader(String place, Function<String, Optional<String>> overrides, List<Problem> problems) {

        Definition definition(
                Idempotent declared,
                String name,
                boolean isOnMethod,
                Optional<DeclaredDatasource> datasource,
                Settings settings) {
            Durability wanted = readChoice("durability", declared.durability());
            Durability durability = resolve(wanted, datasource.isPresent(), settings);
            Duration defaultRetention = isDurable(durability)
                    ? settings.sqlRetention()
                    : settings.redis().retention();
            DeprecatedSettings defaults = settings.deprecated();
            Duration fullLease = readDuration("lease", declared.lease(), settings.lease(), SECOND, DAY, "");
            Optional<Period> period = readPeriod(declared);
            Duration retention = period.map(Reader::retention)
                    .orElseGet(() ->
                            readDuration("retention", declared.retention(), defaultRetention, SECOND, TEN_YEARS, ""));
            // Release 1.3.0 accepts a maximumHold between a short retention and the default lease. That value then
            // limits the lease.
            boolean hasFixedLease = period.isPresent() || isSet("lease", declared.lease());
            Duration maximumHold = readDuration(
                    "maximumHold",
                    declared.maximumHold(),
                    Durations.longer(defaults.maximumHold().orElse(period.isPresent() ? DAY : MAXIMUM_HOLD), fullLease),
                    hasFixedLease ? fullLease : shorter(fullLease, retention),
                    TEN_YEARS,
                    LEASE_IS_LEAST);
            Duration lease = hasFixedLease ? fullLease : shorter(fullLease, maximumHold);
            Duration retryAfter = readDuration(
                    "retryAfter", declared.retryAfter(), defaults.retryAfter().orElse(SECOND), SECOND, DAY, "");
            WhenSucceeded whenSucceeded = readChoice("whenSucceeded", declared.whenSucceeded());
            // A duplicate whose key is in an HTTP header waits for the first call by default. It does not with
            // whenSucceeded = RUN_AGAIN, because after the wait it would run the method again.
            Optional<Duration> headerWait = Optional.of(settings.waiting().headerLimit())
                    .filter(limit -> !limit.isZero() && whenSucceeded != WhenSucceeded.RUN_AGAIN)
                    .filter(limit -> declared.type() == KeyType.HEADER || declared.type() == KeyType.OPTIONAL_HEADER);
            Duration waitLimit = readDuration(
                    "waitLimit",
                    declared.waitLimit(),
                    shorter(defaults.waitLimit().or(() -> headerWait).orElse(WAIT_LIMIT), fullLease),
                    Duration.ZERO,
                    fullLease,
                    LEASE_IS_MOST);
            boolean skips = period.isPresent() && whenSucceeded != WhenSucceeded.REJECT;
            boolean waits = headerWait.isPresent() && !waitLimit.isZero();
            checkName(name);
            Optional<String> keyHeader = Optional.of(declared.keyHeader()).filter(header -> !header.isEmpty());
            AnonymousAccess anonymous = readChoice("anonymous", declared.anonymous());
            WhenInProgress whenInProgress =
                    readChoice("whenInProgress", resolve(declared.whenInProgress(), skips, waits));
            boolean waitsInTransaction = asksToWait(declared);
            List<Class<? extends Exception>> replayOn = List.copyOf(Arrays.asList(declared.replayOn()));
            Set<Integer> replayStatuses =
                    Arrays.stream(declared.replayStatuses()).boxed().collect(Collectors.toUnmodifiableSet());
            OnErrorStatus onErrorStatus = resolve(readChoice("onErrorStatus", declared.onErrorStatus()), settings);
            boolean isDurabilityDeclared = wanted != Durability.AUTO;
            Optional<String> datasourceName = datasource.flatMap(named -> readDatasource(named, durability));
            Recovery recovery = readChoice("recovery", declared.recovery());
            OptionalInt acknowledgeInDoubt = declared.acknowledgeInDoubt() == 0
                    ? OptionalInt.empty()
                    : OptionalInt.of(declared.acknowledgeInDoubt());
            List<String> childKeys = readChildKeys(declared.childKeys());
            boolean isRetentionDeclared = period.isPresent() || isSet("retention", declared.retention());
            return new Definition(
                    name,
                    declared.type(),
                    keyHeader,
                    anonymous,
                    List.of(declared.key()),
                    List.of(declared.payload()),
                    declared.includePrincipal(),
                    whenInProgress,
                    waitsInTransaction,
                    waitLimit,
                    retryAfter,
                    whenSucceeded,
                    replayOn,
                    replayStatuses,
                    onErrorStatus,
                    durability,
                    isDurabilityDeclared,
                    datasourceName,
                    recovery,
                    acknowledgeInDoubt,
                    childKeys,
                    settings.rejectsReusedChildKeys(),
                    lease,
                    maximumHold,
                    retention,
                    isRetentionDeclared,
                    period,
                    isOnMethod);
        }

        /** Returns whether the annotation or an override says {@code WAIT}, as opposed to a default. */
        private boolean asksToWait(Idempotent declared) {
            return readOverride("whenInProgress")
                    .map(WhenInProgress.WAIT.name()::equalsIgnoreCase)
                    .orElse(declared.whenInProgress() == WhenInProgress.WAIT);
        }

        private Optional<Period> readPeriod(Idempotent declared) {
            if (declared.period().isEmpty()) {
                if (readOverride("period").isPresent()) {
                    reportProblem(
                            Message.UNDECLARED_PERIOD,
                            "'period' is configured for a method that declares none, and would let its duplicates"
                                    + " run; remove the override, or add 'period' to the annotation if the method is a"
                                    + " job that runs in every period");
                }
                return Optional.empty();
            }
            if (isSet("retention", declared.retention())) {
                reportProblem(
                        Message.PERIOD_CONFLICT,
                        "'period' cannot be combined with 'retention', since the record expires when the next run is"
                                + " due; remove 'retention' from a job, or remove 'period' if each key must run only"
                                + " once");
            }
            return Optional.of(
                    readOverride("period").orElse(declared.period()).equalsIgnoreCase(Period.OfSchedule.NAME)
                            ? new Period.OfSchedule()
                            : new FixedPeriod(readDuration("period", declared.period(), DAY, SECOND, TEN_YEARS, "")));
        }

        /**
         * Returns how long the record of a job's run is retained. A job that follows its schedule uses this time only
         * after its timer's last tick; its other records expire just before the next tick.
         */
        private static Duration retention(Period period) {
            return period.fixed().map(FixedPeriod::spacing).orElse(DAY);
        }

        /**
         * Returns the effective {@code whenInProgress}. {@code REJECT} is the annotation's default, and reflection
         * cannot tell whether the application wrote it. So it is treated as unset, and replaced by {@code SKIP} or
         * {@code WAIT} if the operation has that as its default.
         */
        private static WhenInProgress resolve(WhenInProgress declared, boolean skips, boolean waits) {
            if (declared != WhenInProgress.REJECT) {
                return declared;
            }
            if (skips) {
                return WhenInProgress.SKIP;
            }
            return waits ? WhenInProgress.WAIT : WhenInProgress.REJECT;
        }

        private static OnErrorStatus resolve(OnErrorStatus declared, Settings settings) {
            return declared == OnErrorStatus.DEFAULT && settings.rollsBackErrorStatus()
                    ? OnErrorStatus.ROLL_BACK
                    : declared;
        }

        private static Durability resolve(Durability declared, boolean namesDatasource, Settings settings) {
            if (declared != Durability.AUTO || settings.isInMemory()) {
                return declared;
            }
            return namesDatasource || settings.hasDurableStore() ? Durability.DURABLE : Durability.VOLATILE;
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
                                + " datasource");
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
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
