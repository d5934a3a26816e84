//! Stages and installs an incoming snapshot, and loads a group's machine from its checkpoint.
//!
//! A snapshot arrives in parts, and is *staged* beside the current checkpoint. Its payloads go to
//! files as they arrive, so they take little memory. It replaces the checkpoint only after a
//! machine was built from it, so an invalid snapshot destroys nothing.

use std::collections::BTreeSet;

use bytes::Bytes;

use super::reuse::StagedPayloads;
use super::{BlobStore, LoadedCheckpoint};
use crate::machine::{
    Delta, LoadError, Machine, MachineKind, MessageRow, RowValue, StateRow, tables,
};
use crate::store::{Checkpoint, CheckpointError};
use crate::types::GroupId;

impl BlobStore {
    /// See [`CheckpointStore::stage`](crate::store::CheckpointStore::stage). Values are encoded.
    ///
    /// # Errors
    /// Any error of the store; [`CheckpointError::Unreadable`] if a message row cannot be decoded.
    pub fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        let clear = part.clear;
        if clear {
            self.staged.lock().remove(&group);
            self.remove_orphans(group)?;
            let staged = StagedPayloads::new(self.new_index(group)?);
            self.staged.lock().insert(group, staged);
        }
        self.change_staged(group, |staged| {
            part.puts.iter().for_each(|row| staged.confirm(&row.key));
            let (rows, _) = staged.index.write_payloads(Delta {
                clear: false,
                deletes: part.deletes,
                puts: part.puts.into_iter().map(as_message).collect::<Result<_, _>>()?,
            })?;
            Ok(Delta { clear, ..rows })
        })
    }

    /// Changes the staged payloads, and stages the resulting rows. An error ends the snapshot.
    pub(super) fn change_staged(
        &self,
        group: GroupId,
        change: impl FnOnce(&mut StagedPayloads) -> Result<Delta, CheckpointError>,
    ) -> Result<(), CheckpointError> {
        let staged = self.staged.lock().remove(&group);
        let mut staged = staged.ok_or(CheckpointError::NotStaged(group))?;
        let written = change(&mut staged).and_then(|rows| self.rows.stage(group, rows));
        if let Err(CheckpointError::Full(_)) = &written {
            staged.index.remove_from(staged.first_own_file)?;
            self.unstage(group)?;
        }
        written?;
        self.staged.lock().insert(group, staged);
        Ok(())
    }

    /// Makes the staged snapshot the group's checkpoint, if it is a valid state.
    ///
    /// # Errors
    /// Any error of the store; [`CheckpointError::Unreadable`] if the rows are no valid machine.
    pub fn commit(
        &self,
        group: GroupId,
        header: Bytes,
        kind: MachineKind,
    ) -> Result<Machine, CheckpointError> {
        self.change_staged(group, |staged| Ok(staged.finish()))?;
        let rows = self.rows.staged(group)?;
        let checkpoint = Checkpoint { header: header.clone(), rows };
        let (mut index, loaded) = self.new_index(group)?.load(checkpoint)?;
        let machine = machine(kind, loaded)?;
        self.rows.commit(group, header)?;
        self.staged.lock().remove(&group);
        self.resume_file_cleanup(group);
        self.remove_unreferenced(group, &mut index)?;
        self.indexes.lock().insert(group, index);
        Ok(machine)
    }

    /// Removes the staged snapshot, if any.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn unstage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.staged.lock().remove(&group);
        self.rows.unstage(group)?;
        self.remove_orphans(group)
    }

    /// Removes the files of an abandoned snapshot.
    fn remove_orphans(&self, group: GroupId) -> Result<(), CheckpointError> {
        if self.keeps_files(group) {
            // The files of a damaged or unloaded checkpoint are unknown.
            return Ok(());
        }
        let indexes = self.indexes.lock();
        match indexes.get(&group) {
            Some(index) => index.remove_orphans(&BTreeSet::new()),
            None if self.rows.groups()?.contains(&group) => Ok(()),
            None => self.remove_files(group),
        }
    }

    /// Loads a group's machine and header. An invalid checkpoint is set aside. One of another
    /// version is rejected and left untouched.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn load_machine(
        &self,
        group: GroupId,
        kind: MachineKind,
    ) -> Result<Option<(Bytes, Machine)>, CheckpointError> {
        self.load_checked(group, kind, &|_| true)
    }

    /// Like [`BlobStore::load_machine`], but checks that the checkpoint is recent enough.
    ///
    /// `log_continues` gets the header, if any, and says whether the log continues from there. If
    /// not, a later checkpoint is lost, and all files stay until the group has a complete state
    /// again.
    pub(crate) fn load_checked(
        &self,
        group: GroupId,
        kind: MachineKind,
        log_continues: &dyn Fn(Option<&Bytes>) -> bool,
    ) -> Result<Option<(Bytes, Machine)>, CheckpointError> {
        while let Some(loaded) = self.load(group)? {
            let header = loaded.header.clone();
            match machine(kind, loaded) {
                Ok(machine) => {
                    if log_continues(Some(&header)) {
                        self.confirm_loaded(group)?;
                    } else {
                        self.keeping_files.lock().insert(group);
                    }
                    return Ok(Some((header, machine)));
                }
                Err(CheckpointError::Unreadable(reason)) => self.set_aside(group, &reason)?,
                Err(error) => return Err(of_group(group, error)),
            }
        }
        if log_continues(None) {
            self.resume_file_cleanup(group);
        } else {
            self.keeping_files.lock().insert(group);
        }
        Ok(None)
    }

    /// The files of a staged snapshot.
    pub(super) fn files_of_staged(&self, group: GroupId) -> BTreeSet<u64> {
        let staged = self.staged.lock();
        let index = staged.get(&group).map(|staged| &staged.index);
        index.map_or_else(BTreeSet::new, |index| index.handles.keys().copied().collect())
    }
}

/// Builds a machine, and clears its changes, so that its next delta builds on the stored state.
fn machine(kind: MachineKind, loaded: LoadedCheckpoint) -> Result<Machine, CheckpointError> {
    let machine = Machine::load_with(kind, loaded.rows, loaded.chunks);
    let mut machine = machine.map_err(|error| match error {
        LoadError::TooNew(what) => CheckpointError::TooNew(what),
        LoadError::TooOld(what) => CheckpointError::TooOld(what),
        LoadError::Damaged(what) => CheckpointError::Unreadable(what),
    })?;
    machine.take_delta();
    Ok(machine)
}

/// Adds the group to an error.
fn of_group(group: GroupId, error: CheckpointError) -> CheckpointError {
    match error {
        CheckpointError::TooNew(what) => {
            CheckpointError::TooNew(format!("the checkpoint of {group} has {what}"))
        }
        CheckpointError::TooOld(what) => {
            CheckpointError::TooOld(format!("the checkpoint of {group} has {what}"))
        }
        other => other,
    }
}

/// Decodes a message row, so that its payload can go to a file.
fn as_message(row: StateRow) -> Result<StateRow, CheckpointError> {
    let RowValue::Encoded(value) = &row.value else {
        return Ok(row);
    };
    if row.key.first() != Some(&tables::MESSAGES) {
        return Ok(row);
    }
    let message = MessageRow::from_encoded(value.clone());
    let message = message.map_err(|error| CheckpointError::Unreadable(error.to_string()))?;
    Ok(StateRow { key: row.key, value: RowValue::Message(message) })
}
