// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.idempotent.jaxrs.internal.provider.ClassFiles;

/**
 * Finds the headers and cookies that a method reads by a constant name from {@code HttpHeaders} or the servlet request.
 * It reads the class file, and follows the method into the lambdas and other methods of its class.
 */
final class HeadersInCode {
    private static final String HEADERS = "jakarta/ws/rs/core/HttpHeaders.";
    private static final String SERVLET = "jakarta/servlet/http/HttpServletRequest.";

    /** The methods whose only argument is the name of a header. */
    private static final Set<String> BY_NAME = Set.of(
            HEADERS + "getHeaderString",
            HEADERS + "getRequestHeader",
            SERVLET + "getHeader",
            SERVLET + "getHeaders",
            SERVLET + "getIntHeader",
            SERVLET + "getDateHeader");

    private final ClassModel type;
    private final Set<String> visited = new HashSet<>();
    private final Set<HeaderOrCookie> found = new LinkedHashSet<>();

    private HeadersInCode(ClassModel type) {
        this.type = type;
    }

    static Stream<HeaderOrCookie> of(Method method) {
        String descriptor = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .toMethodDescriptorString();
        return ClassFiles.parse(method.getDeclaringClass()).stream().flatMap(type -> {
            HeadersInCode search = new HeadersInCode(type);
            search.visit(method.getName(), descriptor);
            return search.found.stream();
        });
    }

    private void visit(String name, String descriptor) {
        if (visited.add(name + descriptor)) {
            type.methods().stream()
                    .filter(method -> method.methodName().equalsString(name)
                            && method.methodType().equalsString(descriptor))
                    .forEach(this::search);
        }
    }

    private void search(MethodModel method) {
        List<Instruction> code = method.code().stream()
                .flatMap(body -> body.elementStream().filter(Instruction.class::isInstance))
                .map(Instruction.class::cast)
                .toList();
        for (int i = 0; i < code.size(); i++) {
            // A constant is never the last instruction, because a method ends with a return, a jump or a throw.
            if (code.get(i) instanceof ConstantInstruction constant
                    && constant.constantValue() instanceof String name) {
                String before = i == 0 ? "" : calledBy(code.get(i - 1));
                identify(before, name, calledBy(code.get(i + 1))).ifPresent(found::add);
            }
            targetsOf(code.get(i))
                    .filter(target -> target.owner().equals(type.thisClass()))
                    .forEach(target ->
                            visit(target.name().stringValue(), target.type().stringValue()));
        }
    }

    /** Recognizes a name by the calls around it, as in {@code getHeaderString(name)} or {@code getCookies().get(name)}. */
    private static Optional<HeaderOrCookie> identify(String before, String name, String after) {
        boolean isLookup = after.endsWith("Map.get") || after.endsWith("Map.getFirst");
        if (BY_NAME.contains(after) || (isLookup && before.equals(HEADERS + "getRequestHeaders"))) {
            return Optional.of(HeaderOrCookie.header(name));
        }
        return isLookup && before.equals(HEADERS + "getCookies")
                ? Optional.of(HeaderOrCookie.cookie(name))
                : Optional.empty();
    }

    private static String calledBy(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                ? call.owner().asInternalName() + "." + call.name().stringValue()
                : "";
    }

    private static Stream<MemberRefEntry> targetsOf(Instruction instruction) {
        return switch (instruction) {
            case InvokeInstruction call -> Stream.of(call.method());
            case InvokeDynamicInstruction lambda ->
                lambda.invokedynamic().bootstrap().arguments().stream()
                        .filter(MethodHandleEntry.class::isInstance)
                        .map(handle -> ((MethodHandleEntry) handle).reference());
            default -> Stream.empty();
        };
    }
}
