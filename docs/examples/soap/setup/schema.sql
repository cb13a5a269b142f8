CREATE TABLE stock (article text PRIMARY KEY, available int NOT NULL);
CREATE TABLE orders (number bigserial PRIMARY KEY, article text NOT NULL, quantity int NOT NULL CHECK (quantity > 0));
