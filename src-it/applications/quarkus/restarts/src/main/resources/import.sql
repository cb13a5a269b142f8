INSERT INTO Parcel (id, weight) VALUES (100, 0);
