// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.idempotent.KeyType;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.value.key.KeyTemplate.CallKey;

import static org.assertj.core.api.Assertions.assertThat;

/** Compiles and reads keys for a method of a test. */
final class Keys {
    private final Class<?> desk;

    Keys(Class<?> desk) {
        this.desk = desk;
    }

    private KeyCompiler compiler(String name) {
        Method method = Arrays.stream(desk.getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        return new KeyCompiler(method, desk, name);
    }

    /** Returns the deployment errors that the key expressions cause. */
    List<String> problems(String method, String... key) {
        KeyCompiler compiler = compiler(method);
        compiler.compile(List.of(key), List.of(), false);
        return compiler.problems().stream().map(Problem::text).toList();
    }

    /** Returns the key of a call. Without expressions, the key comes from the annotated parameters. */
    CallKey read(String method, List<String> key, Object... arguments) {
        KeyCompiler compiler = compiler(method);
        KeyTemplate template = compiler.compile(key, List.of(), false);
        assertThat(compiler.problems()).isEmpty();
        return readKey(template, arguments);
    }

    /** Returns the key of a call of the operation "op", which requires a key. Warnings are ignored. */
    static CallKey readKey(KeyTemplate template, Object[] arguments) {
        return template.read("op", KeyType.PARAM, arguments, (message, text) -> {});
    }

    List<CanonicalValue> parts(String method, String key, Object argument) {
        return read(method, List.of(key), new Object[] {argument}).parts();
    }

    static Form form(Object payload) {
        return PayloadForms.of(payload, "", new ArrayList<>()).byName();
    }

    /** Returns the form of a payload as a value that can be compared with others. */
    static CanonicalValue payload(Object payload) {
        return encoded(form(payload));
    }

    static CanonicalValue encoded(Form form) {
        if (form instanceof CanonicalValue single) {
            return single;
        }
        DigestEncoder content = DigestEncoder.collecting();
        form.writeContent(Form.Layout.POSITIONAL, content);
        return new CanonicalValue(form.tag(), content.toArray());
    }

    /** The key of a programmatic call. */
    static List<CanonicalValue> of(Object... parts) {
        return KeyTemplate.ofValues("op", parts, new Object[0]).parts();
    }
}
