// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import io.idempotent.it.bench.war.OrderApplication.Line;
import io.idempotent.it.bench.war.OrderApplication.Order;

/** Payloads and results of several shapes. */
public final class SampleValues {
    private final Random random = new Random(1);

    /** An order in the style of JavaBeans. */
    public static class OrderBean {
        private String id;
        private List<LineBean> lines;

        public String getId() {
            return id;
        }

        public void setId(String id) {
            this.id = id;
        }

        public List<LineBean> getLines() {
            return lines;
        }

        public void setLines(List<LineBean> lines) {
            this.lines = lines;
        }
    }

    /** A line in the style of JavaBeans. */
    public static class LineBean {
        private String article;
        private String name;
        private int amount;
        private BigDecimal price;
        private LocalDate delivery;

        public String getArticle() {
            return article;
        }

        public void setArticle(String article) {
            this.article = article;
        }

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name;
        }

        public int getAmount() {
            return amount;
        }

        public void setAmount(int amount) {
            this.amount = amount;
        }

        public BigDecimal getPrice() {
            return price;
        }

        public void setPrice(BigDecimal price) {
            this.price = price;
        }

        public LocalDate getDelivery() {
            return delivery;
        }

        public void setDelivery(LocalDate delivery) {
            this.delivery = delivery;
        }
    }

    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    double[] doubles(int count) {
        return random.doubles(count).toArray();
    }

    Order order(int lines) {
        return new Order(
                "SO-7",
                1250,
                "EUR",
                "by Friday",
                Stream.generate(this::line).limit(lines).toList());
    }

    OrderBean orderBean(int lines) {
        OrderBean order = new OrderBean();
        order.setId("SO-7");
        order.setLines(order(lines).lines().stream().map(SampleValues::toBean).toList());
        return order;
    }

    Map<String, BigDecimal> prices(int count) {
        Map<String, BigDecimal> prices = new HashMap<>();
        order(count).lines().forEach(line -> prices.put(line.article(), line.price()));
        return prices;
    }

    /** Returns rows as a query without a result class gives them. */
    List<Map<String, Object>> rows(int count) {
        return order(count).lines().stream()
                .map(line -> Map.<String, Object>of(
                        "article", line.article(), "amount", line.amount(), "price", line.price()))
                .toList();
    }

    private Line line() {
        return new Line(
                "A-" + random.nextInt(1_000_000),
                "Article " + Integer.toHexString(random.nextInt()) + " of the range",
                random.nextInt(1, 10),
                BigDecimal.valueOf(random.nextInt(100, 10_000), 2),
                LocalDate.of(2027, 1, random.nextInt(1, 29)));
    }

    private static LineBean toBean(Line line) {
        LineBean bean = new LineBean();
        bean.setArticle(line.article());
        bean.setName(line.name());
        bean.setAmount(line.amount());
        bean.setPrice(line.price());
        bean.setDelivery(line.delivery());
        return bean;
    }
}
