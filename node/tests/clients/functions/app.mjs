// Copies each message of a queue to a bucket. Powertools comes from a layer.

import { Logger } from "@aws-lambda-powertools/logger";
import { PutObjectCommand, S3Client } from "@aws-sdk/client-s3";

const logger = new Logger();
const s3 = new S3Client();

export async function handler(event, context) {
  logger.addContext(context);
  for (const { messageId, body } of event.Records) {
    await s3.send(new PutObjectCommand({ Bucket: process.env.BUCKET, Key: messageId, Body: body }));
    logger.info("Copied");
  }
}
