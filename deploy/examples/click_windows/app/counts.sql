CREATE TABLE clicks (
  page STRING,
  visitor INT,
  clicked TIMESTAMP(3),
  -- A click may arrive this long after later ones, and still counts.
  WATERMARK FOR clicked AS clicked - INTERVAL '10' SECOND
) WITH ('connector' = 'millrace', 'stream' = 'clicks', 'format' = 'json');

CREATE TABLE counts (
  window_start TIMESTAMP(3),
  page STRING,
  clicks BIGINT,
  visitors BIGINT
) WITH ('connector' = 'millrace', 'stream' = 'counts', 'format' = 'json');

INSERT INTO counts
SELECT window_start, page, COUNT(*), COUNT(DISTINCT visitor)
FROM TUMBLE(TABLE clicks, DESCRIPTOR(clicked), INTERVAL '1' MINUTE)
GROUP BY window_start, window_end, page;
