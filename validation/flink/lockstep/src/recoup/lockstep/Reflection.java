// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reaches the parts of Flink that are private, or whose signature differs between releases. */
final class Reflection {
    private Reflection() {}

    /** What a stub does for one method. */
    interface Answer {
        Object to(Object[] arguments) throws Exception;
    }

    /** Implements the named methods of an interface. Any other call is an error of the replay. */
    static <T> T stub(Class<T> type, Map<String, Answer> answers) {
        InvocationHandler handler = (self, method, arguments) -> {
            Answer answer = answers.get(method.getName());
            if (answer != null) {
                return answer.to(arguments);
            }
            return switch (method.getName()) {
                case "hashCode" -> System.identityHashCode(self);
                case "equals" -> self == arguments[0];
                case "toString" -> type.getSimpleName();
                default -> throw new UnsupportedOperationException("the replay lacks " + method);
            };
        };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** The answers of a stub that passes each call on. The interface has no overloads. */
    static Map<String, Answer> delegate(Class<?> type, Object target) {
        Map<String, Answer> answers = new HashMap<>();
        for (Method method : type.getMethods()) {
            answers.put(method.getName(), arguments -> invoke(method, target, arguments));
        }
        return answers;
    }

    /** Calls a static method. Each parameter gets the first candidate of its type. */
    static Object call(Class<?> type, String name, Object... candidates) throws Exception {
        Method method = Arrays.stream(type.getDeclaredMethods())
                .filter(one -> one.getName().equals(name))
                .max(Comparator.comparingInt(Method::getParameterCount))
                .orElseThrow(() -> new NoSuchMethodException(type.getName() + "." + name));
        return invoke(method, null, choose(method, candidates));
    }

    /** Calls the only constructor, and chooses its arguments in the same way. */
    static <T> T create(Class<T> type, Object... candidates) throws Exception {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return type.cast(constructor.newInstance(choose(constructor, candidates)));
    }

    /** Calls a method, and passes its own exception on. */
    static Object invoke(Method method, Object target, Object... arguments) throws Exception {
        try {
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (InvocationTargetException wrapper) {
            throw wrapper.getCause() instanceof Exception cause ? cause : wrapper;
        }
    }

    private static Object[] choose(Executable callee, Object[] candidates) {
        return Arrays.stream(callee.getParameterTypes())
                .map(type -> Arrays.stream(candidates)
                        .filter(MethodType.methodType(type).wrap().returnType()::isInstance)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException(
                                "the replay has no " + type + " for " + callee.getName())))
                .toArray();
    }

    static boolean has(Object owner, String name) {
        return find(owner, name).isPresent();
    }

    static Object get(Object owner, String name) {
        try {
            return field(owner, name).get(owner);
        } catch (IllegalAccessException error) {
            throw new IllegalStateException(error);
        }
    }

    static void set(Object owner, String name, Object value) {
        try {
            field(owner, name).set(owner, value);
        } catch (IllegalAccessException error) {
            throw new IllegalStateException(error);
        }
    }

    private static Field field(Object owner, String name) {
        Field field = find(owner, name).orElseThrow(() -> new IllegalStateException(
                owner.getClass().getName() + " has no field " + name));
        field.setAccessible(true);
        return field;
    }

    private static Optional<Field> find(Object owner, String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return Optional.of(field);
                }
            }
        }
        return Optional.empty();
    }
}
