package org.tallystick.internal.limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class OrderedMapTest {
    /** Several have one hash code, with and without a bucket of their own. */
    private static final List<Object> KEYS = Arrays.asList(
            null, 0, 0L, "", "Aa", "BB", 2112, List.of("AaAa"), List.of("AaBB"), List.of("BBAa"), List.of("BBBB"));

    @Test
    void behavesLikeALinkedHashMap() {
        long seed = new Random().nextLong();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        ExecutionLimiter.forQuery().run(() -> {
            Map<Object, Integer> expected = new LinkedHashMap<>();
            Map<Object, Integer> actual = new OrderedMap<>();
            for (int i = 0; i < 5_000; i++) {
                Function<Map<Object, Integer>, Object> operation = operation(random);
                assertThat(operation.apply(actual) + " " + actual + actual.size())
                        .isEqualTo(operation.apply(expected) + " " + expected + expected.size());
            }
            return null;
        });
    }

    private static Function<Map<Object, Integer>, Object> operation(Random random) {
        Object key = KEYS.get(random.nextInt(KEYS.size()));
        Integer value = random.nextInt(4) == 0 ? null : random.nextInt(3);
        boolean isRare = random.nextInt(20) == 0;
        List<Function<Map<Object, Integer>, Object>> operations = List.of(
                map -> map.put(key, value),
                map -> map.putIfAbsent(key, value),
                map -> map.getOrDefault(key, -1) + " " + map.containsKey(key) + map.containsValue(value),
                map -> map.remove(key),
                map -> map.remove(key, value),
                map -> map.replace(key, value),
                map -> map.replace(key, 1, value),
                map -> map.computeIfAbsent(key, any -> value),
                map -> map.computeIfPresent(key, (any, old) -> value),
                map -> map.compute(key, (any, old) -> Objects.equals(old, value) ? null : value),
                map -> map.merge(key, 1, (old, one) -> value),
                map -> map.keySet().remove(key),
                map -> map.values().remove(value),
                map -> key != null && map.entrySet().remove(Map.entry(key, 1)),
                OrderedMapTest::removeFirst,
                map -> {
                    if (isRare) {
                        map.clear();
                    }
                    return map.isEmpty();
                });
        return operations.get(random.nextInt(operations.size()));
    }

    private static Object removeFirst(Map<Object, Integer> map) {
        Iterator<Object> keys = map.keySet().iterator();
        if (!keys.hasNext()) {
            return "empty";
        }
        Object first = keys.next();
        keys.remove();
        return first;
    }

    @Test
    void noMethodReadsTheInheritedTable() throws NoSuchMethodException {
        for (var types : Map.of(HashMap.class, OrderedMap.class, HashSet.class, OrderedSet.class)
                .entrySet()) {
            for (Method method : types.getKey().getDeclaredMethods()) {
                if ((method.getModifiers() & (Modifier.PUBLIC | Modifier.STATIC)) == Modifier.PUBLIC) {
                    assertThat(types.getValue().getDeclaredMethod(method.getName(), method.getParameterTypes()))
                            .isNotNull();
                }
            }
        }
    }
}
