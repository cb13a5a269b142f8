INSERT INTO parcel (id) VALUES (101), (102);
insert into parcel(id) values (103);
