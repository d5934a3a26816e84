//! Lambda's operations: one for each place that a member can have in REST.

use api::lambda::*;
use api::types::Blob;

use super::{Answer, Server};

impl Server {
    pub(super) fn lambda(&mut self, operation: Operation) -> Answer {
        match operation {
            Operation::Invoke => {
                decode!(self, input: InvokeInput => {
                    name: input.function_name,
                    qualifier: input.qualifier,
                    kind: input.invocation_type,
                    payload: input.payload,
                });
                let waits = input.invocation_type != Some(InvocationType::Event);
                self.reply(&InvokeOutput {
                    status_code: Some(if waits { 200 } else { 202 }),
                    executed_version: waits.then(|| "7".to_owned()),
                    payload: waits.then(|| Blob(r#"{ "as": "it is" }"#.into())),
                    ..InvokeOutput::default()
                })
            }
            Operation::CreateFunction => {
                decode!(self, input: CreateFunctionInput => { zip: input.code.zip_file });
                self.reply(&FunctionConfiguration {
                    function_name: Some(input.function_name),
                    ..FunctionConfiguration::default()
                })
            }
            Operation::UpdateEventSourceMapping => {
                decode!(self, input: UpdateEventSourceMappingInput => {
                    uuid: input.uuid,
                    batch_size: input.batch_size,
                });
                Err(errors::not_found("The resource you requested does not exist."))
            }
            Operation::ListFunctions => {
                decode!(self, input: ListFunctionsInput => { max_items: input.max_items });
                Err(errors::throttled())
            }
            Operation::UntagResource => {
                let _: UntagResourceInput = self.decode()?;
                self.reply(&EmptyOutput {})
            }
            other => Err(errors::invalid(format!("{other:?} has no capture"))),
        }
    }
}
