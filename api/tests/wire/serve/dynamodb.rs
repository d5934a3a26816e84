//! The same for tables: each has one schema and one item.

use api::dynamodb::item::{ItemPage, ItemSearch, WriteItemInput, WriteItemOutput};
use api::dynamodb::table::{TableRef, TableSettings, TableSize};
use api::dynamodb::transaction::CancellationReason;
use api::dynamodb::value::{ItemAttributes, decode_item};
use api::dynamodb::{self, *};
use api::error::ApiError;

use super::{Answer, Server};

const CREATED_MS: u64 = 1_798_000_000_500;
const ITEM: &str =
    r#"{"leaseKey":{"S":"shard-0"},"leaseCounter":{"N":"7"},"leaseOwner":{"S":"worker-1"}}"#;

fn settings() -> TableSettings {
    let attributes = [
        (
            "AttributeDefinitions",
            r#"[{"AttributeName":"leaseKey","AttributeType":"S"},{"AttributeName":"leaseOwner","AttributeType":"S"}]"#,
        ),
        ("KeySchema", r#"[{"AttributeName":"leaseKey","KeyType":"HASH"}]"#),
        (
            "GlobalSecondaryIndexes",
            r#"[{"IndexName":"owners","KeySchema":[{"AttributeName":"leaseOwner","KeyType":"HASH"}],"Projection":{"ProjectionType":"KEYS_ONLY"}}]"#,
        ),
    ];
    let attributes = attributes.map(|(name, value)| (name.to_owned(), value.to_owned()));
    TableSettings::of(&attributes.into()).unwrap()
}

fn item() -> ItemAttributes {
    decode_item(ITEM.as_bytes()).unwrap()
}

fn page(table: &TableRef, find: &ItemSearch) -> Result<ItemPage, ApiError> {
    let settings = settings();
    find.position_range(&settings)?;
    let mut pager = find.page_builder(&settings, 0)?;
    pager.add(item());
    Ok(pager.finish(table, false))
}

fn description(table: &TableRef, settings: TableSettings) -> TableDescription {
    let contents = TableSize { items: 1, bytes: ITEM.len() as u64 };
    TableDescription::new(table, settings, CREATED_MS, contents)
}

impl Server {
    pub(super) fn dynamodb(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            BatchGetItem => {
                let input: dynamodb::BatchGetItem = self.decode()?;
                let mut output = BatchGetItemOutput::default();
                for requested in &input.tables {
                    output.add(requested, &requested.keys[0], Some(item()));
                }
                self.reply(&output)
            }
            BatchWriteItem => {
                self.decode::<dynamodb::BatchWriteItem>()?;
                self.reply(&BatchWriteItemOutput::default())
            }
            DeleteItem => {
                let input: dynamodb::DeleteTableItem = self.decode()?;
                self.write(&input.0)
            }
            GetItem => {
                let input: dynamodb::GetTableItem = self.decode()?;
                settings().keys()?.check_key(&input.key)?;
                self.reply(&GetItemOutput::new(&input, Some(item())))
            }
            PutItem => {
                let input: dynamodb::PutTableItem = self.decode()?;
                self.write(&input.0)
            }
            Query => {
                let input: dynamodb::QueryTable = self.decode()?;
                self.reply(&page(&input.table, &input.find)?)
            }
            Scan => {
                let input: dynamodb::ScanTable = self.decode()?;
                self.reply(&page(&input.table, &input.find)?)
            }
            TransactGetItems => {
                let input: dynamodb::TransactGetItems = self.decode()?;
                let mut output = TransactGetItemsOutput::default();
                for requested in &input.items {
                    output.add(requested, Some(item()))?;
                }
                self.reply(&output)
            }
            TransactWriteItems => self.transact(),
            UpdateItem => {
                let input: dynamodb::UpdateTableItem = self.decode()?;
                self.write(&input.0)
            }
            _ => self.table(operation),
        }
    }

    fn write(&self, input: &WriteItemInput) -> Answer {
        input.write.key(&settings().keys()?)?;
        let before = Some(item());
        let after = input.write.apply(&settings(), before.as_ref())?;
        let (before, after) = (before.as_ref(), after.as_ref());
        self.reply(&WriteItemOutput {
            attributes: input.write.returned_attributes(input.returns, before, after),
            report: input.reports.of_write(&input.table, &settings(), [before, after]),
        })
    }

    fn transact(&mut self) -> Answer {
        let input: dynamodb::TransactWriteItems = self.decode()?;
        let outcomes = input.writes.iter();
        let outcomes = outcomes.map(|(_, write)| write.apply(&settings(), Some(&item())).map(drop));
        let outcomes: Vec<Result<(), ApiError>> = outcomes.collect();
        if outcomes.iter().all(Result::is_ok) {
            return self.reply(&EmptyOutput {});
        }
        let reasons =
            outcomes.iter().map(|outcome| CancellationReason::of(outcome.as_ref().copied()));
        let reasons: Vec<CancellationReason> = reasons.collect::<Result<_, _>>()?;
        Err(transaction::canceled(&reasons))
    }

    fn table(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            CreateTable => {
                let input: dynamodb::CreateTable = self.decode()?;
                let table_description = description(&input.table, input.settings.clone());
                self.reply(&CreateTableOutput { table_description: Some(table_description) })
            }
            DeleteTable => {
                let input: dynamodb::NamedTable = self.decode()?;
                let table_description = description(&input.table, settings()).deleted();
                self.reply(&DeleteTableOutput { table_description: Some(table_description) })
            }
            DescribeTable => {
                let input: dynamodb::NamedTable = self.decode()?;
                let table = description(&input.table, settings());
                self.reply(&DescribeTableOutput { table: Some(table) })
            }
            ListTables => {
                let input: dynamodb::ListTables = self.decode()?;
                let names = vec!["leases".to_owned(), "locks".to_owned()];
                self.reply(&input.output(names))
            }
            UpdateTable => {
                let input: dynamodb::UpdateTable = self.decode()?;
                let mut settings = settings();
                input.change(&mut settings)?;
                let table_description = description(&input.table, settings);
                self.reply(&UpdateTableOutput { table_description: Some(table_description) })
            }
            _ => self.setting(operation),
        }
    }

    fn setting(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            DescribeContinuousBackups => {
                self.decode::<dynamodb::NamedTable>()?;
                self.reply(&DescribeContinuousBackupsOutput {
                    continuous_backups_description: Some(
                        ContinuousBackupsDescription::without_recovery(),
                    ),
                })
            }
            DescribeTimeToLive => {
                self.decode::<dynamodb::NamedTable>()?;
                self.reply(&DescribeTimeToLiveOutput {
                    time_to_live_description: Some(TimeToLiveDescription::new(&settings())),
                })
            }
            ListTagsOfResource => {
                self.decode::<dynamodb::ListTableTags>()?;
                let tags = [("team".to_owned(), "streams".to_owned())];
                self.reply(&ListTagsOfResourceOutput {
                    tags: Some(tags::to_list(tags)),
                    next_token: None,
                })
            }
            TagResource => {
                self.decode::<dynamodb::TagTable>()?;
                self.reply(&EmptyOutput {})
            }
            UntagResource => {
                self.decode::<dynamodb::UntagTable>()?;
                self.reply(&EmptyOutput {})
            }
            UpdateContinuousBackups => {
                self.decode::<dynamodb::UpdateContinuousBackups>()?;
                self.reply(&UpdateContinuousBackupsOutput {
                    continuous_backups_description: Some(
                        ContinuousBackupsDescription::without_recovery(),
                    ),
                })
            }
            UpdateTimeToLive => {
                let input: dynamodb::UpdateTimeToLive = self.decode()?;
                input.change(&mut settings())?;
                self.reply(&input.output())
            }
            other => unreachable!("{other:?} is about items or tables"),
        }
    }
}
