// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Overrides;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SettingName;
import io.idempotent.internal.support.settings.SettingsCheck;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Makes sure that each configured override of an attribute of {@code @Idempotent} matches exactly one method or class,
 * which it may no longer do after a class was renamed. The overrides of an inactive profile are left out, because their
 * beans may exist only in that profile.
 */
public final class OverrideCheck {
    private final DeployedApplication application;
    private final Configuration configuration;
    private final SettingsCheck settings;
    private final Findings findings;

    public OverrideCheck(
            DeployedApplication application, Configuration configuration, SettingsCheck settings, Findings findings) {
        this.application = application;
        this.configuration = configuration;
        this.settings = settings;
        this.findings = findings;
    }

    /**
     * Returns the errors, and reports guesses as warnings.
     *
     * @param methods the idempotent methods of all beans
     */
    public List<Problem> problems(List<BeanMethod> methods) {
        List<Problem> problems = new ArrayList<>();
        Map<String, List<SettingName>> byAttribute = new TreeMap<>();
        for (SettingName name : configuration.activeNames()) {
            Overrides.attribute(name)
                    .ifPresent(attribute -> byAttribute
                            .computeIfAbsent(attribute, any -> new ArrayList<>())
                            .add(name));
        }
        byAttribute.forEach((attribute, names) -> {
            Map<String, List<String>> deployed = methods.stream()
                    .flatMap(method -> overrides(method, attribute))
                    .collect(Collectors.groupingBy(SettingName::lettersOf));
            for (SettingName name : names) {
                check(name, attribute, deployed.getOrDefault(name.letters(), List.of()), methods)
                        .ifPresent(problems::add);
            }
        });
        return problems;
    }

    /** Checks a name against the overrides of the deployed methods that have its letters and digits. */
    private Optional<Problem> check(
            SettingName name, String attribute, List<String> similar, List<BeanMethod> deployed) {
        // The class that the name begins with is searched, too. A test may deploy only some beans, and some servers do
        // not report JAX-RS resource classes at deployment.
        Optional<Class<?>> named = loadClass(name);
        List<BeanMethod> ofNamed = named.map(BeanClassCheck::idempotentMethods).orElse(List.of());

        Set<String> matches = Stream.concat(
                        similar.stream(), ofNamed.stream().flatMap(method -> overrides(method, attribute)))
                .filter(name::means)
                .collect(Collectors.toCollection(TreeSet::new));
        return switch (matches.size()) {
            case 0 -> unmatched(name, named, deployed);
            case 1 -> settings.checkValue(matches.iterator().next());
            default -> Optional.of(ambiguous(name, matches));
        };
    }

    private Optional<Class<?>> loadClass(SettingName name) {
        return Overrides.possibleClasses(name).stream()
                .flatMap(className ->
                        application.modules().stream().flatMap(module -> Modules.load(className, module).stream()))
                .findFirst();
    }

    /** Returns the exact names under which the attribute of the method can be overridden. */
    private static Stream<String> overrides(BeanMethod method, String attribute) {
        Stream<String> prefixes = Binding.find(method.method(), method.beanClass()).stream()
                .flatMap(binding -> Overrides.prefixes(method.method(), binding).stream());
        // A datasource can be configured for a class, even if only its methods have @Idempotent.
        Stream<String> ofClasses = attribute.equals(Overrides.DATASOURCE)
                ? DeclaredTypes.hierarchy(method.beanClass()).stream().map(Overrides::classPrefix)
                : Stream.empty();
        return Stream.concat(prefixes, ofClasses).map(prefix -> prefix + attribute);
    }

    private Optional<Problem> unmatched(SettingName name, Optional<Class<?>> named, List<BeanMethod> methods) {
        boolean isOverride = Overrides.namesAnnotation(name) || methods.stream().anyMatch(hasClassOf(name));
        if (isUnset(name) || !(isOverride || Overrides.mayNameAnnotation(name))) {
            return Optional.empty();
        }
        String place = name.text().split("[/#]", -1)[0];
        Problem problem = new Problem(
                Message.UNUSED_OVERRIDE,
                place,
                "the override " + name + " matches no @Idempotent method; write <class>/<method>/Idempotent/<attribute>"
                        + " with the fully qualified name of the class that declares the method, or remove it. If it is"
                        + " meant for another application, add " + place + ":" + Message.UNUSED_OVERRIDE.number()
                        + " to idempotent.suppress-checks. A corrected 'datasource' or 'durability' changes the store,"
                        + " so deploy it when no retry is pending");
        if (isOverride && named.filter(this::mayHaveAbsentSubclass).isEmpty()) {
            return settings.reject(name, problem);
        }
        findings.warn(problem);
        return Optional.empty();
    }

    private static Predicate<BeanMethod> hasClassOf(SettingName name) {
        String letters = name.letters();
        return method ->
                letters.startsWith(SettingName.lettersOf(method.beanClass().getName()));
    }

    private boolean isUnset(SettingName name) {
        return configuration.rawValue(name.text()).filter(String::isBlank).isPresent();
    }

    /** An override can name the superclass or interface of a bean, which a test may have left out. */
    private boolean mayHaveAbsentSubclass(Class<?> type) {
        return BeanClassCheck.idempotentMethods(type).isEmpty() && !application.isBean(type);
    }

    private static Problem ambiguous(SettingName name, Set<String> matches) {
        return new Problem(
                Message.AMBIGUOUS_OVERRIDE,
                name.toString(),
                "has the letters and digits of several overrides: " + String.join(" and ", matches)
                        + ". Write the one that you mean exactly like that, in a file or as a system property");
    }
}
