-- Each query runs on Lograft and on PostgreSQL, as the same text unless "-- postgres" gives another. Marks after the name:
--   ordered: the rows' order is compared      cluster: also runs on a standalone Flink cluster
--   stream, table: also runs as a persistent query, whose stored result must become the same
--   current: joins a table's current rows, as PostgreSQL does
-- flights and earthquakes are undeclared topics. departures and quakes are streams on them with event time, which PostgreSQL has as ts.
-- late_out and late_in are tables of the flights per airport that are more than an hour late.

-- count: cluster
SELECT COUNT(*) AS n FROM earthquakes

-- every column of every row
SELECT * FROM earthquakes
-- postgres
SELECT id, time, mag, place, lon, lat, depth_km FROM earthquakes

-- filter with columns that are named like keywords: stream
SELECT Date, ORIGIN, delay FROM Flights WHERE delay > 200 AND date LIKE '2001/02/%'

-- aggregates: cluster table
SELECT origin, COUNT(*) AS n, SUM(distance) AS miles, AVG(delay) AS mean, MIN(delay) AS best, MAX(delay) AS worst
FROM flights GROUP BY origin

-- having, order and limit: ordered
SELECT origin, destination, COUNT(*) AS n FROM flights GROUP BY origin, destination HAVING COUNT(*) > 30
ORDER BY n DESC, origin, destination LIMIT 12

-- distinct counts
SELECT origin, COUNT_DISTINCT(destination) AS routes, STDDEV_SAMPLE(delay) AS spread FROM flights
WHERE origin IN ('SFO', 'ORD', 'JFK') GROUP BY origin
-- postgres
SELECT origin, COUNT(DISTINCT destination) AS routes, STDDEV_SAMP(delay) AS spread FROM flights
WHERE origin IN ('SFO', 'ORD', 'JFK') GROUP BY origin

-- grouping by an alias and a position
SELECT CASE WHEN mag >= 4 THEN 'strong' WHEN mag BETWEEN 2 AND 4 THEN 'light' ELSE 'micro' END AS class, FLOOR(depth_km / 100) AS layer,
    COUNT(*) AS n
FROM earthquakes GROUP BY class, 2

-- strings
SELECT UCASE(id) AS a, LEN(place) AS b, SUBSTRING(place, 2, 5) AS c, CONCAT(id, NULL, '!') AS d, id + '/' + place AS e,
    REGEXP_EXTRACT('[0-9]+', id) AS f, SPLIT(place, ', ')[-1] AS g, REPLACE(place, 'km', '') AS h
FROM earthquakes WHERE mag > 5
-- postgres
SELECT UPPER(id) AS a, LENGTH(place) AS b, SUBSTR(place, 2, 5) AS c, CONCAT(id, NULL, '!') AS d, id || '/' || place AS e,
    SUBSTRING(id FROM '[0-9]+') AS f, SPLIT_PART(place, ', ', -1) AS g, REPLACE(place, 'km', '') AS h
FROM earthquakes WHERE mag > 5

-- numbers
SELECT date, ABS(delay) AS a, distance / delay AS b, distance % 7 AS c, SQRT(distance) AS d, CAST(distance AS DOUBLE) / 3 AS e,
    GREATEST(delay, 0) AS f, CAST(origin AS INT) AS g
FROM flights WHERE origin = 'SJC'
-- postgres
SELECT date, ABS(delay) AS a, distance / NULLIF(delay, 0) AS b, distance % 7 AS c, SQRT(distance) AS d, distance::float8 / 3 AS e,
    GREATEST(delay, 0) AS f, NULL AS g
FROM flights WHERE origin = 'SJC'

-- values on which Flink's functions would throw
SELECT id, ROUND(SQRT(depth_km), 1) AS a, MOD(time, CAST(FLOOR(mag) AS BIGINT)) AS b, LEAST(NULLIF(mag, 2), lat) AS c,
    UNIX_TIMESTAMP(CAST(TIMESTAMPTOSTRING(time, 'yyyy-MM-dd''T''HH:mm:ss.SSS') AS TIMESTAMP)) AS d, CAST(place AS TIMESTAMP) AS e
FROM earthquakes WHERE mag >= 0 AND depth_km < 1
-- postgres
SELECT id, CASE WHEN depth_km >= 0 THEN ROUND(SQRT(depth_km)::numeric, 1) END AS a, time % NULLIF(FLOOR(mag)::bigint, 0) AS b,
    LEAST(NULLIF(mag, 2), lat) AS c, time AS d, NULL AS e
FROM earthquakes WHERE mag >= 0 AND depth_km < 1

-- second page: ordered
SELECT origin, AVG(delay) AS mean, STDDEV_POP(delay) AS spread FROM flights GROUP BY origin ORDER BY origin LIMIT 5 OFFSET 5

-- times
SELECT id, TIMESTAMPTOSTRING(time, 'yyyy-MM-dd HH:mm', 'Asia/Tokyo') AS tokyo, ROWTIME AS t,
    UNIX_TIMESTAMP(TIMESTAMPADD(HOURS, 2, FROM_UNIXTIME(time))) AS later, EXTRACT(HOUR FROM ROWTIMESTAMP) AS h
FROM quakes WHERE ROWTIME >= '2018-02-06T12:00'
-- postgres
SELECT id, TO_CHAR(TO_TIMESTAMP(time / 1000) AT TIME ZONE 'Asia/Tokyo', 'YYYY-MM-DD HH24:MI') AS tokyo, ts AS t, time + 7200000 AS later,
    time / 3600000 % 24 AS h
FROM earthquakes WHERE time >= 1517918400000

-- parsed times
SELECT STRINGTOTIMESTAMP(date, 'yyyy/MM/dd HH:mm') AS t, FORMAT_DATE(PARSE_DATE(SUBSTRING(date, 1, 10), 'yyyy/MM/dd'), 'dd.MM.') AS d
FROM flights WHERE origin = 'OAK'
-- postgres
SELECT ts AS t, SUBSTR(date, 9, 2) || '.' || SUBSTR(date, 6, 2) || '.' AS d FROM flights WHERE origin = 'OAK'

-- structs, arrays and maps: stream
SELECT id, STRUCT(lat := lat, lon := lon) AS site, STRUCT(m := mag)->m AS m, ARRAY[lat, lon][2] AS x, MAP('d' := depth_km)['d'] AS d
FROM earthquakes WHERE mag > 4.5
-- postgres
SELECT id, JSON_BUILD_OBJECT('lat', lat, 'lon', lon) AS site, mag AS m, lon AS x, depth_km AS d FROM earthquakes WHERE mag > 4.5

-- explode
SELECT id, EXPLODE(SPLIT(place, ' ')) AS word FROM earthquakes WHERE mag > 5
-- postgres
SELECT id, UNNEST(STRING_TO_ARRAY(place, ' ')) AS word FROM earthquakes WHERE mag > 5

-- distance
SELECT id, GEO_DISTANCE(lat, lon, 37.77, -122.42) AS km FROM earthquakes WHERE mag > 5
-- postgres
SELECT id, 6371 * ACOS(SIND(lat) * SIND(37.77) + COSD(lat) * COSD(37.77) * COSD(lon + 122.42)) AS km FROM earthquakes WHERE mag > 5

-- latest and earliest: cluster table
SELECT SUBSTRING(id, 1, 2) AS network, LATEST_BY_OFFSET(place) AS latest, EARLIEST_BY_OFFSET(mag) AS earliest, TOPK(mag, 3) AS top
FROM quakes GROUP BY SUBSTRING(id, 1, 2)
-- postgres
SELECT SUBSTR(id, 1, 2) AS network, (ARRAY_AGG(place ORDER BY time DESC))[1] AS latest, (ARRAY_AGG(mag ORDER BY time))[1] AS earliest,
    (ARRAY_AGG(mag ORDER BY mag DESC))[1:3] AS top
FROM earthquakes GROUP BY 1

-- collections
SELECT origin, ARRAY_SORT(COLLECT_SET(destination)) AS places, ARRAY_LENGTH(COLLECT_LIST(delay)) AS n,
    HISTOGRAM(destination)['LAX'] AS lax
FROM flights WHERE origin LIKE 'S%' GROUP BY origin
-- postgres
SELECT origin, ARRAY_AGG(DISTINCT destination ORDER BY destination) AS places, COUNT(*) AS n,
    NULLIF(COUNT(*) FILTER (WHERE destination = 'LAX'), 0) AS lax
FROM flights WHERE origin LIKE 'S%' GROUP BY origin

-- subqueries and set operations: current
WITH far AS (SELECT DISTINCT origin FROM flights WHERE distance > 2500)
SELECT origin FROM far WHERE origin NOT IN (SELECT destination FROM flights WHERE delay > 300)
UNION ALL SELECT id FROM earthquakes WHERE mag > (SELECT MAX(mag) - 0.5 FROM earthquakes)

-- window functions
SELECT id, mag FROM (SELECT id, mag, ROW_NUMBER() OVER (PARTITION BY SUBSTRING(id, 1, 2) ORDER BY mag DESC, id) AS r FROM earthquakes) t
WHERE r <= 2

-- tumbling window: cluster table
SELECT origin, WINDOWSTART, WINDOWEND, COUNT(*) AS n, MAX(delay) AS worst FROM departures WINDOW TUMBLING (SIZE 1 DAY)
WHERE origin < 'C' GROUP BY origin
-- postgres
SELECT origin, ts - ts % 86400000 AS windowstart, ts - ts % 86400000 + 86400000 AS windowend, COUNT(*) AS n, MAX(delay) AS worst
FROM flights WHERE origin < 'C' GROUP BY 1, 2, 3

-- tumbling window with grace and having
SELECT WINDOWSTART, COUNT(*) AS n, LATEST_BY_OFFSET(id) AS latest FROM quakes WINDOW TUMBLING (SIZE 90 MINUTES, GRACE PERIOD 10 MINUTES)
HAVING COUNT(*) > 15
-- postgres
SELECT ts - ts % 5400000 AS windowstart, COUNT(*) AS n, (ARRAY_AGG(id ORDER BY ts DESC))[1] AS latest FROM earthquakes
GROUP BY 1 HAVING COUNT(*) > 15

-- hopping window: cluster table
SELECT SUBSTRING(id, 1, 2) AS network, WINDOWSTART, WINDOWEND, COUNT(*) AS n, AVG(mag) AS mean
FROM quakes WINDOW HOPPING (SIZE 12 HOURS, ADVANCE BY 4 HOURS, GRACE PERIOD 1 HOUR) GROUP BY SUBSTRING(id, 1, 2)
-- postgres
SELECT SUBSTR(id, 1, 2) AS network, s AS windowstart, s + 43200000 AS windowend, COUNT(*) AS n, AVG(mag) AS mean
FROM earthquakes, GENERATE_SERIES(ts - ts % 14400000, ts - 43200000 + 1, -14400000) s GROUP BY 1, 2

-- hopping window whose size is no multiple of its advance: ordered
SELECT WINDOWSTART, COUNT(*) AS n, COUNT_DISTINCT(origin) AS airports FROM departures WINDOW HOPPING (SIZE 7 DAYS, ADVANCE BY 3 DAYS)
ORDER BY WINDOWSTART LIMIT 20
-- postgres
SELECT s AS windowstart, COUNT(*) AS n, COUNT(DISTINCT origin) AS airports
FROM flights, GENERATE_SERIES(ts - ts % 259200000, ts - 604800000 + 1, -259200000) s GROUP BY 1 ORDER BY 1 LIMIT 20

-- session window: cluster table
SELECT origin, WINDOWSTART, WINDOWEND, COUNT(*) AS n FROM departures WINDOW SESSION (3 HOURS, GRACE PERIOD 0 SECONDS)
WHERE origin IN ('SEA', 'BOS') AND ROWTIME < '2001-02-01' GROUP BY origin
-- postgres
SELECT origin, MIN(ts) AS windowstart, MAX(ts) AS windowend, COUNT(*) AS n
FROM (SELECT *, COUNT(*) FILTER (WHERE gap > 10800000) OVER (PARTITION BY origin ORDER BY ts) AS session
    FROM (SELECT *, ts - LAG(ts) OVER (PARTITION BY origin ORDER BY ts) AS gap FROM flights
        WHERE origin IN ('SEA', 'BOS') AND date < '2001/02') a) b
GROUP BY origin, session

-- longest sessions: ordered
SELECT WINDOWEND - WINDOWSTART AS ms, COUNT(*) AS n, LATEST_BY_OFFSET(id) AS latest FROM quakes WINDOW SESSION (20 MINUTES)
ORDER BY ms DESC LIMIT 5
-- postgres
SELECT MAX(ts) - MIN(ts) AS ms, COUNT(*) AS n, (ARRAY_AGG(id ORDER BY ts DESC))[1] AS latest
FROM (SELECT *, COUNT(*) FILTER (WHERE gap > 1200000) OVER (ORDER BY ts) AS session
    FROM (SELECT *, ts - LAG(ts) OVER (ORDER BY ts) AS gap FROM earthquakes) a) b
GROUP BY session ORDER BY ms DESC LIMIT 5

-- Flink's window table function
SELECT UNIX_TIMESTAMP(window_start) AS s, COUNT(*) AS n
FROM TABLE(TUMBLE(TABLE quakes, DESCRIPTOR(ROWTIMESTAMP), INTERVAL '1' DAY)) GROUP BY window_start, window_end
-- postgres
SELECT ts - ts % 86400000 AS s, COUNT(*) AS n FROM earthquakes GROUP BY 1

-- correlated subquery with arithmetic
SELECT o.origin, o.n FROM late_out o WHERE EXISTS (SELECT 1 FROM late_in i WHERE i.n + 1 = o.n AND i.destination = o.origin AND o.n IN (2.0, 3.5))

-- a set of more than 1,000 values
SELECT ARRAY_LENGTH(COLLECT_SET(date)) AS n FROM flights
-- postgres
SELECT COUNT(DISTINCT date) AS n FROM flights

-- syntax that only Flink has
SELECT origin, destination, COUNT(*) AS n FROM flights WHERE distance > 2600 GROUP BY GROUPING SETS ((origin), (destination))

-- stream-stream join: cluster stream
SELECT a.date AS there, b.date AS back, a.origin FROM departures a
JOIN departures b WITHIN 1 HOUR ON a.destination = b.origin AND a.origin = b.destination
-- postgres
SELECT a.date AS there, b.date AS back, a.origin FROM flights a
JOIN flights b ON a.destination = b.origin AND a.origin = b.destination AND ABS(a.ts - b.ts) <= 3600000

-- left stream-stream join with two bounds: stream
SELECT a.date AS there, b.date AS back FROM departures a
LEFT JOIN departures b WITHIN (0 HOURS, 12 HOURS) GRACE PERIOD 1 HOUR ON a.destination = b.origin AND a.origin = b.destination
WHERE a.origin = 'SFO' AND a.date < '2001/02'
-- postgres
SELECT a.date AS there, b.date AS back FROM flights a
LEFT JOIN flights b ON a.destination = b.origin AND a.origin = b.destination AND b.ts BETWEEN a.ts AND a.ts + 43200000
WHERE a.origin = 'SFO' AND a.date < '2001/02'

-- right stream-stream join
SELECT a.id AS one, b.id AS other FROM quakes a RIGHT JOIN quakes b WITHIN 30 MINUTES ON a.place = b.place AND a.id <> b.id
-- postgres
SELECT a.id AS one, b.id AS other FROM earthquakes a
RIGHT JOIN earthquakes b ON a.place = b.place AND a.id <> b.id AND ABS(a.ts - b.ts) <= 1800000

-- full stream-stream join
SELECT a.id AS one, b.id AS other FROM quakes a FULL OUTER JOIN quakes b WITHIN 2 HOURS ON a.place = b.place AND a.mag > b.mag
-- postgres
SELECT a.id AS one, b.id AS other FROM earthquakes a
FULL JOIN earthquakes b ON a.place = b.place AND a.mag > b.mag AND ABS(a.ts - b.ts) <= 7200000

-- stream-table join: cluster stream current
SELECT f.date, f.origin, l.n FROM departures f JOIN late_out l ON f.origin = l.origin WHERE f.distance > 2400
-- postgres
SELECT f.date, f.origin, l.n FROM flights f JOIN late_out l ON f.origin = l.origin WHERE f.distance > 2400

-- left stream-table join: current
SELECT f.date, f.destination, n FROM flights f LEFT JOIN late_in l ON l.destination = f.destination AND l.n = 2 WHERE f.distance < 150

-- window over two stream-table joins: current
SELECT WINDOWSTART, SUM(o.n + i.n) AS n FROM departures f JOIN late_out o ON f.origin = o.origin
JOIN late_in i ON f.destination = i.destination WINDOW TUMBLING (SIZE 10 DAYS)
-- postgres
SELECT ts - ts % 864000000 AS windowstart, SUM(o.n + i.n) AS n FROM flights f JOIN late_out o ON f.origin = o.origin
JOIN late_in i ON f.destination = i.destination GROUP BY 1

-- table-table join: cluster table
SELECT o.origin, o.n AS outbound, i.n AS inbound FROM late_out o JOIN late_in i ON o.origin = i.destination

-- left table-table join
SELECT * FROM late_out o LEFT JOIN late_in i ON o.origin = i.destination
-- postgres
SELECT o.origin, o.n AS o_n, i.destination, i.n AS i_n FROM late_out o LEFT JOIN late_in i ON o.origin = i.destination

-- right table-table join
SELECT i.destination, o.n FROM late_out o RIGHT JOIN late_in i ON o.origin = i.destination

-- full table-table join: table
SELECT COALESCE(o.origin, i.destination) AS airport, o.n AS outbound, i.n AS inbound
FROM late_out o FULL JOIN late_in i ON o.origin = i.destination

-- aggregation of a table: table
SELECT n, COUNT(*) AS airports, ARRAY_SORT(COLLECT_LIST(origin)) AS names FROM late_out GROUP BY n
-- postgres
SELECT n, COUNT(*) AS airports, ARRAY_AGG(origin ORDER BY origin) AS names FROM late_out GROUP BY n

-- pull query: cluster
SELECT n, origin AS airport FROM late_out WHERE origin IN ('ORD', 'nowhere', 'SFO', 'ORD')
