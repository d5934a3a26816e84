"""What a service's module declares: values for members, and the calls of operations that need more than one."""

from dataclasses import dataclass, replace

from support import signer
from support.replies import API_SOURCES, DIRECTORIES, served


@dataclass(frozen=True)
class Call:
    members: dict
    is_filled: bool
    error: str | None = None
    reads: tuple = ()

    def fails(self, error):
        """The call must end in this error, which shows the effect of a member such as an old revision."""
        return replace(self, error=error)

    def shown_by(self, operation, **members):
        """Names a read that shows the stored members. Without it, all reads are tried, with the call's names."""
        return replace(self, reads=(*self.reads, (operation, members)))


def full(**members):
    """The scene's input with these members. All other members that are not rejected get a value, at every depth.

    `None` leaves a member out, at any depth. Page tokens are left out; each gets a call with a wrong token instead.
    """
    return Call(members, is_filled=True)


def only(**members):
    """The scene's input with these members, and no others. `None` leaves one of the scene's out."""
    return Call(members, is_filled=False)


class Inputs:
    """An operation gets one call, `full()`, unless a generator of its name yields calls.

    The generator receives each reply's document, and may use `self.scene` between the calls.
    """

    # A subclass of `operations.scenes.Scene`.
    scene_class = None

    def __init__(self, scene):
        self.scene = scene

    def values(self):
        """Values by `Member` or `Owner.Member`, for filled and for rejected members. `None` leaves one out.

        After these come the values of the scene, and then made-up ones that fit the model's type and bounds.
        """
        return {}

    def call(self, caller, operation, members):
        return caller.call(self.scene.service, operation, members)

    @classmethod
    def model(cls):
        return signer.model(cls.scene_class.service)

    @classmethod
    def operations(cls):
        return served(cls.scene_class.service)

    @classmethod
    def name_in_code(cls, member):
        return member

    @classmethod
    def table_path(cls):
        service = cls.scene_class.service
        return API_SOURCES / DIRECTORIES.get(service, service) / "settings.toml"
